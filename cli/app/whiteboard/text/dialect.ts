import { branchOf, timerOf } from "../../../../graders/compat/format-2/read-frames.ts";
import type { DesignTask } from "../../../../graders/designs/definition/design-parts.ts";
import { type Box, capacityOf } from "../../../../graders/designs/graph/design.ts";
import { labelOf, timerIn } from "../../../../graders/designs/read/block-labels.ts";
import type { Frame } from "../../../../graders/designs/read/read-sequence.ts";

/** What the board reads and writes differently on a sheet of format 2, whose steps are English. */
export interface Dialect {
  readonly isTyped: boolean;
  readonly isMiss: (frame: Frame) => boolean;
  /** Of the innermost timer. */
  readonly secondsIn: (frames: readonly Frame[]) => number | undefined;
  /** How the sheet says a typed step. */
  readonly spell: (step: string, to: Box) => string;
}

export const TYPED: Dialect = {
  isTyped: true,
  isMiss: (frame) => labelOf(frame) === "miss",
  secondsIn: (frames) => timerIn(frames)?.seconds,
  spell: (step) => step,
};

const FORMAT_2: Dialect = {
  isTyped: false,
  isMiss: (frame) => branchOf([frame]) === "miss",
  secondsIn: (frames) => timerOf(frames)?.seconds,
  spell(step, to) {
    if (step === "relay") return "outbox";
    if (step === "send" && to.kind === "cache") return "publish";
    return step === "deliver" && capacityOf(to).role === "broker" ? "consume" : step;
  },
};

export function dialectOf(task: DesignTask | undefined): Dialect {
  return task?.typedSince === undefined ? FORMAT_2 : TYPED;
}
