import { existsSync } from "node:fs";
import type { Finding } from "../../../model/finding.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { KataRound } from "../../../model/kata-manifest.ts";
import { hottestLoad } from "../../../model/measure.ts";
import { numberedRules, readRoundAnswers, readRoundGuide } from "../../catalog/read-round-guide.ts";
import type { Evidence, EvidenceCheck } from "../evidence.ts";

type Problem = Pick<Finding, "message" | "fix">;

/** How far a worked answer's numbers may be off, since they are rounded. */
const MAX_PERCENT_OFF = 1;
const MAX_COST_SHARE_OFF = 0.05;

/** A scaling round's rules and hints fit its tests, and its worked answers have the reference's numbers. */
export const roundGuide: EvidenceCheck = {
  id: "round-guide",
  find(evidence) {
    const { manifest, paths } = evidence.kata;
    const { round } = manifest;
    if (round === undefined) return [];
    return [
      ...findIn(paths.roundGuide, () => guideProblems(evidence, round)),
      ...findIn(paths.roundAnswers, () => answerProblems(evidence, round)),
    ];
  },
};

function findIn(file: string, problems: () => Problem[]): Finding[] {
  const place = { check: roundGuide.id, file, line: 1 };
  if (!existsSync(file)) return [];
  try {
    return problems().map((problem) => ({ ...place, ...problem }));
  } catch (error) {
    if (!(error instanceof KataError)) throw error;
    return [{ ...place, message: error.message, fix: "Correct the file, or remove it." }];
  }
}

function guideProblems({ kata, declared }: Evidence, { acts, keeps }: KataRound): Problem[] {
  const guide = readRoundGuide(kata);
  const tests = [...acts, ...keeps];
  const stated = numberedRules(guide);
  const cited = declared.flatMap(({ id, rules }) => (tests.includes(id) ? rules : []));
  const missing = guide.rules === undefined ? [] : cited.filter((rule) => !stated.has(rule));
  const hinted = guide.hints.flatMap((ladder) => ladder.tests);
  return [
    ...[...new Set(missing)].map((rule) => ({
      message: `the mock interview checks rule ${rule}, but does not state it`,
      fix: "Add it to rules, with the number that it has in the task.",
    })),
    ...[...new Set(hinted)]
      .filter((id) => !tests.includes(id))
      .map((id) => ({
        message: `hints: the mock interview has no test "${id}"`,
        fix: `Use one of: ${tests.join(", ")}.`,
      })),
  ];
}

function answerProblems({ kata, first }: Evidence, { acts }: KataRound): Problem[] {
  const records = first.get(kata.reference.name)?.records ?? [];
  return Object.entries(readRoundAnswers(kata)).flatMap(([id, { ours }]) => {
    if (!acts.includes(id))
      return {
        message: `the mock interview has no load test "${id}"`,
        fix: `Use one of: ${acts.join(", ")}.`,
      };
    const loadTest = records.find((record) => record.id === id)?.act;
    if (loadTest === undefined) return [];
    const percent = 100 * hottestLoad(loadTest);
    const isRight =
      Math.abs(ours.hottestPercent - percent) <= MAX_PERCENT_OFF &&
      Math.abs(ours.dollars - loadTest.cost) <= MAX_COST_SHARE_OFF * loadTest.cost;
    if (isRight) return [];
    return {
      message: `the answers to "${id}" do not have the reference's numbers`,
      fix: `Write ours: { hottestPercent: ${Math.round(percent)}, dollars: ${loadTest.cost.toPrecision(2)} }, and check the numbers in the text.`,
    };
  });
}
