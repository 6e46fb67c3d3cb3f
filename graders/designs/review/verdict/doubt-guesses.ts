import type { Blueprint } from "../../calculate/blueprint.ts";
import { dataLine, OTHER_DATA, type OwnName } from "../../design/own-names.ts";
import type { Check } from "../../rules/check.ts";
import { isEveryRequestBegun } from "../../rules/steps/stand-ins.ts";
import { askWhatItHolds } from "../../rules/steps/unmatched-names.ts";
import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import { NO_DESIGN } from "../../sheet/document/read-design-parts.ts";
import type { DesignVerdict } from "./design-verdict.ts";

type Verdict = Pick<DesignVerdict, "isComputed" | "checks">;

/** For each name, since every reading takes a whole calculation. */
const MAX_TRIED_LOOKALIKES = 2;

/**
 * A guess at what a name holds must neither fail a design nor pass it. Where another reading of a name
 * would change that, the checks that depend on it ask what it holds instead.
 * @param judge the verdict on another sheet, with its guesses left as they are
 */
export function doubtGuesses(
  blueprint: Blueprint,
  sheet: Worksheet,
  verdict: Verdict,
  judge: (sheet: Worksheet) => Verdict,
): Verdict["checks"] {
  const { checks } = verdict;
  if (checks.some(({ faults }) => faults.some(({ rule }) => rule === "ask-data"))) return checks;
  // No reading makes up for a request without steps.
  if (!isEveryRequestBegun(blueprint)) return checks;
  const { design = NO_DESIGN } = sheet;
  const isPassing = !checks.some(missesGate);
  for (const own of blueprint.design.ownNames?.all ?? []) {
    // Other questions may be open only because nothing was taken for a name.
    const fails = ({ faults }: Check): boolean =>
      faults.some((it) => it.isGate && (it.isQuestion !== true || own.basis === "none"));
    if (!isPassing && !checks.some(fails)) continue;
    for (const data of isPassing
      ? stricterReadings(blueprint, own)
      : otherReadings(blueprint, own)) {
      const answer = { line: own.line, text: dataLine(own.name, data) };
      const other = judge({ ...sheet, design: { ...design, boxes: [...design.boxes, answer] } });
      const changed = isPassing ? idsOf(other.checks, missesGate) : cured(verdict, other, fails);
      const candidates = [...own.candidates, ...own.lookalikes];
      const question = askWhatItHolds(blueprint, { ...own, candidates }, own.line);
      if (changed.length === 0 || question === undefined) continue;
      return checks.map((it) => (changed.includes(it.id) ? { ...it, faults: [question] } : it));
    }
  }
  return checks;
}

/** The checks that fail no more, if the other verdict is the better one. */
function cured(own: Verdict, other: Verdict, fails: (check: Check) => boolean): string[] {
  const [failing, left] = [idsOf(own.checks, fails), idsOf(other.checks, fails)];
  const isBetter = other.isComputed && (!own.isComputed || left.length < failing.length);
  return isBetter ? failing.filter((id) => !left.includes(id)) : [];
}

/**
 * The rules ask little of data that the task does not list, so a name that nothing fits may hide a flaw.
 * And a name that is only used like a helper must not earn the credit for that idea.
 */
function stricterReadings(blueprint: Blueprint, own: OwnName): readonly string[] {
  if (own.isTakenForHelper) return [OTHER_DATA];
  if (own.basis !== "none" || isRecordOfAttempts(blueprint, own.name)) return [];
  const unused = own.lookalikes.filter((id) => blueprint.hops.every(({ name }) => name !== id));
  return unused.slice(0, MAX_TRIED_LOOKALIKES);
}

/** Whether one request writes it with an idempotency key, and no other touches it. */
function isRecordOfAttempts({ routes, hops }: Blueprint, name: string): boolean {
  const users = routes.filter((route) => route.hops.some((hop) => hop.name === name));
  return users.length === 1 && hops.some((hop) => hop.name === name && "key" in hop.attributes);
}

/** Without a guess by use, a request would lack a step, so that name is at least some data of the task. */
function otherReadings(blueprint: Blueprint, own: OwnName): ReadonlySet<string> {
  const readings = new Set(own.basis === "none" ? own.candidates : []);
  const others = own.lookalikes.filter((id) => id !== own.data);
  for (const id of others.slice(0, MAX_TRIED_LOOKALIKES)) readings.add(id);
  if (own.basis === "synonym" && !isRelied(blueprint, own.name)) readings.add(OTHER_DATA);
  return readings;
}

/** Whether a request has a step that it needs only under this name. */
function isRelied({ routes }: Blueprint, name: string): boolean {
  return routes.some(({ hops, task }) =>
    hops.some(
      (hop) =>
        hop.ownName === name &&
        task?.ways.every((way) => `${hop.verb} ${hop.name}` in way) === true &&
        !hops.some((it) => it.verb === hop.verb && it.name === hop.name && it.ownName !== name),
    ),
  );
}

function missesGate({ faults }: Check): boolean {
  return faults.some(({ isGate }) => isGate);
}

function idsOf(checks: readonly Check[], isWanted: (check: Check) => boolean): string[] {
  return checks.filter(isWanted).map(({ id }) => id);
}
