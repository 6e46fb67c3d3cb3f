import { worthOf } from "../../../../graders/katas/index.ts";
import { plural, withoutControls } from "../../../../graders/model/index.ts";
import { budgetRatio } from "../../../../graders/records/index.ts";
import {
  type Comparison,
  type KataComparison,
  minutesOf,
  type Regrade,
  type Standing,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { csvText, BYTE_ORDER_MARK } from "../../../ui/page/csv-text.ts";
import { formatTable } from "../../../ui/text/format-table.ts";
import { MARKS } from "../../../ui/text/marks.ts";
import { createStyle } from "../../../ui/text/style.ts";
import { wrap } from "../../../ui/text/wrap.ts";

type Screen = Pick<CliContext, "color" | "columns">;

/** The standings for each kata, optionally with its properties. */
export function compareText(
  { members, katas }: Comparison,
  regraded: readonly Regrade[] | undefined,
  ctx: Screen,
  withProperties: boolean,
): string {
  const style = createStyle(ctx.color);
  const blocks = katas.map((kata) => {
    const title = `${style.bold(kata.kata)}  ${style.dim(`spec ${kata.specHash}`)}`;
    const parts = [title, standingsTable(kata, ctx)];
    if (withProperties) parts.push("", propertyTable(kata, ctx));
    return parts.join("\n");
  });
  const unranked = katas.filter(({ ranksRatios }) => !ranksRatios).map(({ kata }) => kata);
  const notes = [
    ...unranked.map(
      (kata) =>
        `${MARKS.warning} ${kata}: the ratios are to different versions of our solution, so they do not count for the order.`,
    ),
    ...katas.flatMap(({ kata, standings }) =>
      standings.flatMap(({ member, doubt }) =>
        doubt === undefined ? [] : [`${MARKS.warning} ${sanitize(member)}, ${kata}: ${doubt}.`],
      ),
    ),
    ...(regraded ?? []).map(({ member, kata, claimed, points, differs }) =>
      differs === undefined
        ? `${MARKS.good} ${sanitize(member)}, ${kata}: ${points} points, graded again.`
        : `${MARKS.bad} ${sanitize(member)}, ${kata}: claims ${claimed}, ${differs}.`,
    ),
  ].map((line) => wrap(line, ctx.columns, "", "  "));
  const hasBrowserGrades = katas.some(({ standings }) =>
    standings.some((it) => it.grade.inBrowser),
  );
  const rule =
    "Order: points, then a system's cost or the mean budget ratio to one decimal, hints, minutes. " +
    "Identical code shares a place; marked claims come last. " +
    `A dash means a different spec${hasBrowserGrades ? " or a grade from a browser" : ""}, so no rank.`;
  const count = `${members.length} ${plural(members.length, "member")}`;
  const footer = [count, wrap(rule, ctx.columns)].join("\n");
  return `${[...blocks, ...(notes.length > 0 ? [notes.join("\n")] : []), footer].join("\n\n")}\n`;
}

const MAX_NAMES = 3;
const HEAD = ["", "member", "points", "ratio", "hints", "min", "graded"];

function standingsTable({ standings }: KataComparison, ctx: Screen): string {
  const rows = standings.map(({ member, grade, place, solved, doubt }) => [
    place === undefined ? "-" : `${place}`,
    `${sanitize(member)}${doubt === undefined ? "" : ` ${MARKS.warning}`}`,
    `${grade.gaveUp ? "gave up " : solved ? "solved " : ""}${grade.points}`,
    ratioText(grade),
    `${grade.hints}`,
    minutesOf(grade) === undefined ? "?" : `${minutesOf(grade)}${timedNote(grade)}`,
    `${sanitize(grade.gradedAt.slice(0, 10))}${grade.inBrowser ? " in a browser" : ""}`,
  ]);
  const align = ["right", "left", "right", "right", "right", "right", "left"] as const;
  const hasCosts = standings.some(({ grade }) => grade.cost !== undefined);
  const head = HEAD.map((name) => (hasCosts && name === "ratio" ? "cost" : name));
  return formatTable([head, ...rows], align, ctx.columns, createStyle(ctx.color));
}

/** Which properties hold for each member who was graded by the compared spec. */
function propertyTable({ standings, specHash }: KataComparison, ctx: Screen): string {
  const same = standings.filter(({ grade }) => grade.specHash === specHash);
  const ids = same[0]?.grade.properties ?? [];
  const namesWidth = same.reduce((sum, { member }) => sum + member.length + 2, 0);
  if (Math.max(8, ...ids.map(({ id }) => id.length)) + 8 + namesWidth > ctx.columns) {
    return ids.map(({ id }) => wrap(propertySummary(id, same), ctx.columns, "", "  ")).join("\n");
  }
  const rows = ids.map(({ id, points }) => [
    sanitize(id),
    worthOf({ points }, ids).toFixed(1),
    ...same.map(({ grade }) => {
      const held = grade.properties.find((property) => property.id === id)?.held;
      return held === undefined ? "?" : held ? MARKS.good : MARKS.bad;
    }),
  ]);
  const head = ["property", "points", ...same.map(({ member }) => sanitize(member))];
  const align = head.map((_, column) => (column === 1 ? "right" : "left"));
  return formatTable([head, ...rows], align, ctx.columns, createStyle(ctx.color));
}

/** Used when the group is too large for one column per member. */
function propertySummary(id: string, standings: readonly Standing[]): string {
  const failing = standings
    .filter(({ grade }) => !grade.properties.some((it) => it.id === id && it.held))
    .map(({ member }) => sanitize(member));
  const more = failing.length > MAX_NAMES ? ` and ${failing.length - MAX_NAMES} more` : "";
  const who =
    failing.length === 0 ? "" : `; fails for ${failing.slice(0, MAX_NAMES).join(", ")}${more}`;
  return `${sanitize(id)}: holds for ${standings.length - failing.length} of ${standings.length}${who}`;
}

/** One CSV row per standing. */
export function compareCsv({ katas }: Comparison): string {
  const head =
    "kata,specHash,compared,place,member,points,ratio,hints,minutes,timedMinutes,gaveUp,solved,minutesToSolve,cost,inBrowser";
  const rows = katas.flatMap(({ kata, standings }) =>
    standings.map(({ member, grade, place, solved }: Standing) => {
      const ratio = budgetRatio(grade.budgets);
      return [
        kata,
        grade.specHash,
        place === undefined ? "no" : "yes",
        place ?? "",
        member,
        grade.points,
        Number.isFinite(ratio) ? Number(ratio.toFixed(3)) : "",
        grade.hints,
        grade.minutes ?? "",
        grade.timedMinutes ?? "",
        grade.gaveUp ? "yes" : "no",
        solved ? "yes" : "no",
        minutesOf(grade) ?? "",
        grade.cost ?? "",
        grade.inBrowser ? "yes" : "no",
      ];
    }),
  );
  return `${BYTE_ORDER_MARK}${head}\r\n${csvText(rows)}`;
}

function ratioText({ budgets, cost }: Standing["grade"]): string {
  if (cost !== undefined) return `$${cost.toFixed(4)}`;
  const ratio = budgetRatio(budgets);
  return Number.isFinite(ratio) ? `${ratio.toFixed(2)}x` : "?";
}

function timedNote({ timedMinutes }: Standing["grade"]): string {
  return timedMinutes === undefined ? "" : ` of ${timedMinutes}`;
}

/** Shared files are untrusted, so their text must not contain terminal control characters. */
function sanitize(text: string): string {
  return withoutControls(text).replaceAll(/\s+/g, " ");
}
