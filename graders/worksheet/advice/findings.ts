import type { Calculation } from "../design/calculate/calculation.ts";
import { checkLoad } from "../design/checks/check-load.ts";
import { isSized } from "../design/checks/check-sizes.ts";
import type { Check, Fault } from "../design/checks/check.ts";
import type { DesignVerdict } from "../design/design-verdict.ts";
import type { DesignTask } from "../definition/design-parts.ts";

/** A fault of something that is drawn. */
export interface Finding extends Omit<Fault, "box" | "asks"> {
  /** The ID and the label of its check. */
  readonly check: string;
  readonly label: string;
  /** Only ever one that the text names. */
  readonly box: string | undefined;
  /** The ID of the table or operation that lacks a field, if that is all that is wrong. */
  readonly lacksFieldOf: string | undefined;
}

/** These cause overloads and delays, which no number of machines would cure. */
const CAUSES = /^(?:request\.|jobs|shardKeys)/;

/** What is wrong with a design so far, worst first. What is not drawn yet, or is asked at a step, is left out. */
export function findingsOf(design: DesignVerdict, calculation: Calculation): Finding[] {
  const { routes, task } = calculation.plan;
  const names = design.boxes.map(({ name }) => name).toSorted((a, b) => b.length - a.length);
  const isUndrawn = (id: string, { line }: Fault): boolean =>
    routes.some(
      (route) =>
        id === `request.${route.request}` &&
        (route.openLine !== undefined ||
          (line === route.line && (route.hops.length === 0 || route.missingSteps.length > 0))),
    );
  const rank = ({ isGate, isQuestion = false, check }: Finding): number =>
    (isGate ? 0 : 4) + (isQuestion ? 2 : 0) + (CAUSES.test(check) ? 0 : 1);
  return [...design.checks, ...(design.isComputed ? [] : earlyOverloads(calculation))]
    .filter(({ id }) => id !== "exact")
    .flatMap(({ id, label, faults }) =>
      faults
        .filter((fault) => fault.asks === undefined && !isUndrawn(id, fault))
        .map((fault): Finding => {
          const suspects = fault.box === undefined ? [] : [fault.box, ...names];
          return {
            ...fault,
            check: id,
            lacksFieldOf: ownerOfMissingField(task, id, fault),
            label,
            box: suspects.find((it) => fault.text.includes(it)),
          };
        }),
    )
    .toSorted((a, b) => rank(a) - rank(b));
}

/** The grade waits for every request, but a box of a stated size can give way under the first. */
function earlyOverloads(calculation: Calculation): Check[] {
  const sized = calculation.plan.design.boxes.filter(isSized).map(({ name }) => name);
  return checkLoad(calculation)
    .filter(({ id }) => id === "peak")
    .map((check) => ({
      ...check,
      faults: check.faults.filter(({ box = "" }) => sized.includes(box)),
    }));
}

function ownerOfMissingField(
  { questions }: DesignTask,
  check: string,
  { text }: Fault,
): string | undefined {
  const { options = [] } = questions[check.replace("question.", "")] ?? {};
  const need = options.flatMap(({ needs }) => needs).find(({ lacks }) => text.endsWith(lacks));
  const [condition] = need?.anyOf ?? [];
  return condition !== undefined && "field" in condition ? condition.of : undefined;
}
