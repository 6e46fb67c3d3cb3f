import { worthOf } from "../../../graders/katas/index.ts";
import { oneLine } from "../../../graders/model/index.ts";
import { budgetRatio } from "../../../graders/records/index.ts";
import {
  type GroupComparison,
  type KataComparison,
  minutesOf,
  type Standing,
} from "../../../graders/study/index.ts";
import type { Breakdown, Ranking, RankingNote } from "./ranking.ts";

type Grade = Standing["grade"];

export function kataRanking(
  comparison: KataComparison,
  regraded: GroupComparison["regraded"],
): Ranking {
  const { kata, standings } = comparison;
  const hasCosts = standings.some(({ grade }) => grade.cost !== undefined);
  return {
    kind: "kata",
    task: kata,
    title: kata,
    columns: ["points", hasCosts ? "cost" : "time", "hints", "min", "graded"],
    rows: standings.map(({ member, grade, place, solved, doubt }) => ({
      place,
      member,
      cells: [
        `${grade.gaveUp ? "gave up " : solved ? "solved " : ""}${grade.points}`,
        speedText(grade),
        `${grade.hints}`,
        minutesText(grade),
        gradedText(grade),
      ],
      tone: doubt !== undefined || grade.inBrowser ? "warn" : solved ? "good" : undefined,
    })),
    notes: notesOf(comparison, regraded),
    breakdown: propertiesOf(comparison),
  };
}

function speedText({ budgets, cost, inBrowser }: Grade): string {
  if (cost !== undefined) return `$${cost.toFixed(4)}`;
  const ratio = budgetRatio(budgets);
  return Number.isFinite(ratio) && !inBrowser ? `${ratio.toFixed(2)}x` : "?";
}

function minutesText(grade: Grade): string {
  const minutes = minutesOf(grade);
  if (minutes === undefined) return "?";
  return grade.timedMinutes === undefined ? `${minutes}` : `${minutes} of ${grade.timedMinutes}`;
}

function gradedText({ gradedAt, inBrowser, isRegraded }: Grade): string {
  const date = oneLine(gradedAt.slice(0, 10));
  if (inBrowser) return `${date}, unverified`;
  return isRegraded ? `${date}, verified` : date;
}

function notesOf(
  { kata, ranksRatios, standings }: KataComparison,
  regraded: GroupComparison["regraded"],
): RankingNote[] {
  const inBrowser = standings.flatMap(({ member, grade }) => (grade.inBrowser ? member : []));
  const warnings = [
    !ranksRatios &&
      "The times were measured against different versions of our solution, so they do not count.",
    inBrowser.length > 0 &&
      `Graded in a browser, which cannot measure most of speed and memory: ${inBrowser.join(", ")}.`,
    ...standings.map(({ member, doubt }) => doubt !== undefined && `${member}, ${kata}: ${doubt}.`),
    ...standings.map(
      ({ member, place }) =>
        place === undefined &&
        `${member} was graded by another version of the tests, and has no place.`,
    ),
  ].filter((text) => typeof text === "string");
  const contradicted = regraded.flatMap(({ member, claimed, differs, ...regrade }) =>
    regrade.kata === kata && differs !== undefined
      ? `${member}, ${kata}: claims ${claimed}, ${differs}.`
      : [],
  );
  return [
    ...warnings.map((text) => ({ tone: "warn", text }) as const),
    ...contradicted.map((text) => ({ tone: "bad", text }) as const),
  ];
}

function propertiesOf({ standings }: KataComparison): Breakdown {
  const ranked = standings.filter(({ place }) => place !== undefined);
  const properties = ranked[0]?.grade.properties ?? [];
  return {
    heading: "property",
    members: ranked.map(({ member }) => member),
    lines: properties.map(({ id, points }) => ({
      label: oneLine(id),
      points: worthOf({ points }, properties).toFixed(1),
      values: ranked.map(({ grade }) => grade.properties.find((it) => it.id === id)?.held),
    })),
  };
}
