import { diffArrays } from "diff";
import { type Diagram, readBoard } from "../../../designs/sheet/edit/read-board.ts";
import type { System } from "../../../designs/task/system.ts";
import { type ReadStep, readSteps } from "../assisted/readable-steps.ts";
import type { DrawnChanges } from "./draw-changes.ts";
import type { EditedLine } from "./edit-listed-lines.ts";
import type { Change } from "./group-edits.ts";
import type { ProposedFlow, ProposedStep } from "./proposal.ts";

export interface ChangedStep extends ReadStep, Pick<ProposedStep, "state" | "number"> {
  readonly change: Change | undefined;
}

export interface ChangedFlow extends Omit<ProposedFlow, "steps"> {
  readonly steps: readonly ChangedStep[];
}

/** A line of a diagram that is a step, and no block or declaration. */
const STEP_LINE = /^[^:]*-[>)x]/;

/** The requests and jobs that kata now reads differently, each step with the change that it comes from. */
export function changedFlows(
  system: System,
  drawn: DrawnChanges,
  changes: readonly Change[],
): ChangedFlow[] {
  const flows: ChangedFlow[] = [];
  for (const diagram of readBoard(drawn.sheet).diagrams) {
    const { id, name, isJob } = diagram;
    const old = readBoard(drawn.renamed).diagrams.find((it) => it.id === id);
    const lines = drawn.paths.get(id) ?? drawn.paths.get(name) ?? [];
    const side = (
      sheet: string,
      it: Diagram | undefined,
      state: "added" | "removed",
    ): ChangedStep[] => withSources(it ? readSteps(system, sheet, it) : [], state, lines, changes);
    const was = side(drawn.renamed, old, "removed");
    const now = side(drawn.sheet, diagram, "added").map((step) =>
      was.some(({ comment }) => comment === step.comment) ? { ...step, comment: "" } : step,
    );
    const steps = diffOf(was, now);
    if (steps.every(({ state }) => state === "kept")) continue;
    const title = system.design?.requests[id]?.label ?? name;
    flows.push({ id, title, isJob, isNew: was.length === 0, steps });
  }
  return flows;
}

/** A step whose own line stays can change with its block or its box. */
function withSources(
  steps: readonly ReadStep[],
  state: "added" | "removed",
  lines: readonly EditedLine<Change>[],
  changes: readonly Change[],
): ChangedStep[] {
  const own = lines.filter((it) => [state, "kept"].includes(it.state) && STEP_LINE.test(it.text));
  return steps.map((step, at) => {
    const change =
      (own.length === steps.length ? own[at]?.change : undefined) ??
      lines.find((it) => it.change !== undefined)?.change ??
      changes.find(({ edits }) =>
        edits.boxes?.some(({ name }) => [step.from, step.to].includes(name)),
      );
    return { ...step, state, number: at + 1, change };
  });
}

function diffOf(was: ChangedStep[], now: ChangedStep[]): ChangedStep[] {
  const comparator = (a: ReadStep, b: ReadStep): boolean =>
    a.from === b.from && a.to === b.to && a.sentence === b.sentence;
  return diffArrays(was, now, { comparator }).flatMap(({ added, removed, value }) =>
    added || removed
      ? value
      : value.map((it) => ({ ...it, state: "kept" as const, change: undefined })),
  );
}
