import type { BoardStep } from "../../designs/syntax/board/read-board.ts";
import type { LinePlace } from "../line/step-line.ts";

/** Whether a step's caller has ended a transaction, by `COMMIT` or with its block, and has sent no statement since. */
export function followsCommit({ diagram: { steps }, at }: LinePlace): boolean {
  if (typeof at === "number") return false;
  const endedBlocks = ({ frames }: BoardStep): BoardStep["frames"] =>
    frames.filter((it) => !at.frames.some((own) => own.line === it.line));
  const previous = steps
    .slice(0, steps.indexOf(at))
    .filter((it) => it.from === at.from && !it.isReply)
    .findLast((it) => endedBlocks(it).every(({ keyword }) => keyword === "critical"));
  if (previous === undefined) return false;
  const { controls, parts, isBookkeeping } = previous.reading;
  const last = controls.at(-1);
  if (last?.action === "commit") return isBookkeeping || parts.every((it) => it.index < last.index);
  return endedBlocks(previous).length > 0;
}
