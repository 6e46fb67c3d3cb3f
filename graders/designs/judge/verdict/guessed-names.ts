import type { Blueprint } from "../../calculate/blueprint.ts";
import { dataLine, OTHER_DATA, type OwnName } from "../../model/own-names.ts";
import type { Check } from "../../rules/check.ts";
import { isEveryRequestBegun } from "../../rules/steps/stand-ins.ts";
import { askWhatItHolds } from "../../rules/steps/unmatched-names.ts";
import type { Worksheet } from "../../syntax/document/parse-worksheet.ts";
import { NO_DESIGN } from "../../syntax/document/read-design-parts.ts";
import type { DesignVerdict } from "./design-verdict.ts";

type Verdict = Pick<DesignVerdict, "isComputed" | "checks">;

/** Maximum alternative meanings to try for a name. Each costs a full calculation. */
const MAX_TRIED_LOOKALIKES = 2;
/** With more doubtful names than this, kata asks about one without trying any, so that a grade takes linear time. */
const MAX_TRIED_NAMES = 10;

/**
 * Keeps a guess at a data name from deciding the verdict. Regrades with other meanings of each name, and if the result
 * changes, the affected checks ask what the name holds. `judge` grades a worksheet without this step.
 */
export function askAboutGuessedNames(
  blueprint: Blueprint,
  sheet: Worksheet,
  verdict: Verdict,
  judge: (sheet: Worksheet) => Verdict,
): Verdict["checks"] {
  const { checks } = verdict;
  if (checks.some(({ faults }) => faults.some(({ rule }) => rule === "ask-data"))) return checks;
  // A design with an empty request fails whatever its names mean.
  if (!isEveryRequestBegun(blueprint)) return checks;
  const { design = NO_DESIGN } = sheet;
  const isPassing = !checks.some(missesGate);
  const doubts = (blueprint.design.ownNames?.all ?? []).flatMap((own) => {
    // For an unmatched name, open questions count as failures too, since a match might settle them.
    const fails = ({ faults }: Check): boolean =>
      faults.some((it) => it.isGate && (it.isQuestion !== true || own.basis === "none"));
    if (!isPassing && !checks.some(fails)) return [];
    const readings = isPassing ? stricterReadings(blueprint, own) : otherReadings(blueprint, own);
    return readings.length === 0 ? [] : { own, fails, readings };
  });
  for (const { own, fails, readings } of doubts) {
    const candidates = [...own.candidates, ...own.lookalikes];
    const question = askWhatItHolds(blueprint, { ...own, candidates }, own.line);
    if (question === undefined) continue;
    const askIn = (ids: readonly string[]): Check[] =>
      checks.map((it) => (ids.includes(it.id) ? { ...it, faults: [question] } : it));
    if (doubts.length > MAX_TRIED_NAMES)
      return askIn(isPassing ? requestChecksFor(blueprint, own) : idsOf(checks, fails));
    for (const data of readings) {
      const answer = { line: own.line, text: dataLine(own.name, data) };
      const other = judge({ ...sheet, design: { ...design, boxes: [...design.boxes, answer] } });
      const changed = isPassing ? idsOf(other.checks, missesGate) : cured(verdict, other, fails);
      if (changed.length > 0) return askIn(changed);
    }
  }
  return checks;
}

/** The IDs of the checks of the requests that use a name, or of all requests if only jobs do. */
function requestChecksFor({ routes }: Blueprint, { name }: OwnName): string[] {
  const requests = routes.filter(({ task }) => task !== undefined);
  const users = requests.filter(({ steps }) =>
    steps.some((it) => (it.ownName ?? it.name) === name),
  );
  return (users.length > 0 ? users : requests).map(({ request }) => `request.${request}`);
}

/** The IDs of the checks that fail in `own` but not in `other`, if `other` is better overall. */
function cured(own: Verdict, other: Verdict, fails: (check: Check) => boolean): string[] {
  const [failing, left] = [idsOf(own.checks, fails), idsOf(other.checks, fails)];
  const isBetter = other.isComputed && (!own.isComputed || left.length < failing.length);
  return isBetter ? failing.filter((id) => !left.includes(id)) : [];
}

/**
 * The meanings of a name under which a passing design might fail. An unmatched name bypasses the rules on the
 * problem's data, and a name guessed to be helper data may earn undeserved credit.
 */
function stricterReadings(blueprint: Blueprint, own: OwnName): readonly string[] {
  if (own.isTakenForHelper) return [OTHER_DATA];
  if (own.basis !== "none" || isRecordOfAttempts(blueprint, own.name)) return [];
  const unused = own.lookalikes.filter((id) => blueprint.steps.every(({ name }) => name !== id));
  return unused.slice(0, MAX_TRIED_LOOKALIKES);
}

/** Whether data looks like an idempotency table: a single route uses it, with a `key`. */
function isRecordOfAttempts({ routes, steps }: Blueprint, name: string): boolean {
  const users = routes.filter((route) => route.steps.some((step) => step.name === name));
  return users.length === 1 && steps.some((step) => step.name === name && "key" in step.attributes);
}

/** The other meanings of a name to try, under which a failing design might pass. */
function otherReadings(blueprint: Blueprint, own: OwnName): readonly string[] {
  const readings = new Set(own.basis === "none" ? own.candidates : []);
  const others = own.lookalikes.filter((id) => id !== own.data);
  for (const id of others.slice(0, MAX_TRIED_LOOKALIKES)) readings.add(id);
  if (own.basis === "synonym" && !isRelied(blueprint, own.name)) readings.add(OTHER_DATA);
  return [...readings];
}

/** Whether a request would lack a required step if this name did not refer to the problem's data. */
function isRelied({ routes }: Blueprint, name: string): boolean {
  return routes.some(({ steps, task }) =>
    steps.some(
      (step) =>
        step.ownName === name &&
        task?.ways.every((way) => `${step.verb} ${step.name}` in way) === true &&
        !steps.some((it) => it.verb === step.verb && it.name === step.name && it.ownName !== name),
    ),
  );
}

function missesGate({ faults }: Check): boolean {
  return faults.some(({ isGate }) => isGate);
}

function idsOf(checks: readonly Check[], isWanted: (check: Check) => boolean): string[] {
  return checks.filter(isWanted).map(({ id }) => id);
}
