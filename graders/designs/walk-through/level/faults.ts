import { requestOf } from "../../review/agenda/headline-of.ts";
import type { ReportedFinding } from "../../review/advice/findings.ts";
import { headlineKeyOf } from "../../review/challenges/headline-key.ts";
import { settled } from "../../review/verdict/with-steps-settled.ts";
import type { Finding } from "../../rules/check.ts";
import { familyOf } from "../../rules/look-up.ts";
import type { JudgedSheet } from "../judge-sheet.ts";
import type { Criteria, LevelGoal } from "./level.ts";

/** A finding or an open question of a design. */
export interface Fault {
  readonly finding: Finding;
  /** For a question, what breaks if nothing is done about it. */
  readonly worst: ReportedFinding;
  readonly key: string;
}

/** What a whole design must state, and a level need not. */
const FORMALITIES = new Set([
  "requests-undrawn",
  "not-answered",
  "too-much-on-your-word",
  "attribute-without-column",
  "key-column-to-write",
  "key-field-to-write",
  "overloaded-with-all-zones",
]);

export function faultsOf(design: JudgedSheet): Fault[] {
  return design.unsettled.checks.flatMap(({ id, label, part, faults }) =>
    faults.map((finding) => {
      const [plain, decided]: (object | undefined)[] = [settled(finding), finding.decides];
      const outcome: object = finding.assumes?.breaks ?? { ...plain, ...decided };
      const worst = { check: id, label, part, ...outcome } as ReportedFinding;
      return { finding, worst, key: faultKey(worst, design) };
    }),
  );
}

/** Identifies a fault while lines move, amounts change, and boxes and jobs are renamed. */
export function faultKey(finding: ReportedFinding, { calculation }: JudgedSheet): string {
  const { blueprint } = calculation;
  const request = requestOf(blueprint, finding);
  const { data = finding.asks?.attribute } = (finding.params ?? {}) as { data?: string };
  const topic = headlineKeyOf(blueprint.task, finding.check, finding, request);
  return [topic, finding.rule, request, data].join(" ");
}

/** The goal that a fault keeps from being met. Undefined if the fault is no concern of this level. */
export function goalBlockedBy(
  { finding, worst, key }: Fault,
  { checks, challenges, problems, traps, tolerated, laterRules }: Criteria,
): LevelGoal["id"] | undefined {
  const { check, rule, isGate, isQuestion, part } = worst;
  // A request's check holds many unrelated rules.
  const isSameKind = checks.includes(check) && familyOf(check) !== "request";
  const goal = isSameKind || challenges.includes(finding.challenge ?? "") ? "problem" : "intact";
  if (check === "cost") return undefined;
  if (problems.includes(key)) return "problem";
  // A trap that the start has already is part of the problem, since the learner has not caused it.
  if (traps.includes(key)) return tolerated.includes(key) ? "problem" : goal;
  if (tolerated.includes(key) || FORMALITIES.has(rule)) return undefined;
  if (finding.asks?.attribute === "column") return undefined;
  if (isSameKind || (isQuestion === true && checks.includes(check))) return "problem";
  if (!isGate || part !== undefined || laterRules.includes(rule)) return undefined;
  // The answer to a question about a name, a step or a partition key can change every other finding.
  const isDetail =
    isQuestion === true && check !== "sizes" && (finding.topic ?? "steps") !== "steps";
  return isDetail ? undefined : goal;
}

/** Whether a fault belongs to a later stage, or to a whole design. */
export function isLaterOrFormal({ worst: { rule } }: Fault, { laterRules }: Criteria): boolean {
  return FORMALITIES.has(rule) || laterRules.includes(rule);
}
