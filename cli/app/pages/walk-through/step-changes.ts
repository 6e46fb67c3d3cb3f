import { diffArrays } from "diff";
import {
  type DesignTask,
  type Diagram,
  readBoard,
  type ShownDesign,
  type Step,
  stepMessage,
} from "../../../../graders/designs/index.ts";
import { gistOf } from "../../whiteboard/text/edit-message.ts";
import { detailsOf, type StepDetails } from "../../whiteboard/viewer/step-details.ts";

export interface StepChange {
  readonly state: "new" | "changed" | "moved" | "removed";
  /** In the later design, unless it was removed. */
  readonly step: Step;
  /** Of a changed step, only the facts that are new. */
  readonly details: StepDetails;
  /** What no longer holds for a changed step. */
  readonly dropped: readonly string[];
}

export interface RequestChanges {
  readonly label: string;
  readonly steps: readonly StepChange[];
}

/** Compares steps as a reader sees them, so a step that has moved into a block or behind the reply has changed. */
export function stepChanges(
  task: DesignTask,
  before: Pick<ShownDesign, "sheet">,
  after: Pick<ShownDesign, "sheet">,
): RequestChanges[] {
  const [old, now] = [readBoard(before.sheet).diagrams, readBoard(after.sheet).diagrams];
  return [...new Set([...now, ...old].map(({ name }) => name))].flatMap((name) => {
    const stepsIn = (diagrams: readonly Diagram[]): Described[] =>
      diagrams
        .filter((it) => it.name === name)
        .flatMap((it) => it.steps.map((step) => ({ step, details: detailsOf(it, step) })));
    const steps = withMoves(changesBetween(stepsIn(old), stepsIn(now)));
    return steps.length === 0 ? [] : { label: task.requests[name]?.label ?? name, steps };
  });
}

type Described = Pick<StepChange, "step" | "details">;

function keyOf({ step }: Described): string {
  return [step.from, step.to, gistOf(stepMessage(step))].join("\n");
}

/** A step that is removed in one place and new in another has moved. */
function withMoves(changes: readonly StepChange[]): StepChange[] {
  const has = (state: StepChange["state"], change: StepChange): boolean =>
    changes.some((it) => it.state === state && keyOf(it) === keyOf(change));
  return changes.flatMap((change): StepChange | [] => {
    if (change.state === "removed" && has("new", change)) return [];
    return change.state === "new" && has("removed", change)
      ? { ...change, state: "moved" }
      : change;
  });
}

function changesBetween(old: readonly Described[], now: readonly Described[]): StepChange[] {
  // Where a reply stands shows in the steps that come after it, so replies are compared last.
  const repliesLast = (steps: readonly Described[]): Described[] =>
    steps.toSorted((a, b) => Number(a.step.isReply) - Number(b.step.isReply));
  const [oldLeft, nowLeft] = [repliesLast(old), repliesLast(now)];
  return diffArrays(oldLeft.map(keyOf), nowLeft.map(keyOf)).flatMap(({ added, removed, value }) =>
    value.flatMap((): StepChange | [] => {
      const was = added ? undefined : oldLeft.shift();
      const is = removed ? undefined : nowLeft.shift();
      if (was && is) return changeOf(was, is) ?? [];
      if (is) return { ...is, state: "new", dropped: [] };
      return was ? { ...was, state: "removed", dropped: [] } : [];
    }),
  );
}

function changeOf(
  { details: was }: Described,
  { step, details }: Described,
): StepChange | undefined {
  const [old, now] = [
    [...was.timing, ...was.facts],
    [...details.timing, ...details.facts],
  ];
  const dropped = old.filter((it) => !now.includes(it));
  if (dropped.length === 0 && now.length === old.length) return undefined;
  const facts = details.facts.filter((it) => !old.includes(it));
  return { state: "changed", step, details: { ...details, facts }, dropped };
}
