import type { Replay, ReplayStep } from "../../../../graders/designs/index.ts";
import { type ArrowLook, plainArrows } from "../board/arrow-look.ts";
import { type BoxLook, plainBox, type RowLook } from "../board/box-look.ts";
import { badgeOf } from "../board/step-labels.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import { cellsAt, isCrash, isFault, isOverwrite } from "./replay-tape.ts";
import { letterOf } from "./replay-words.ts";

/** The board after one step of a replay, with the boxes that take part in it as the focus. */
export function replayLooks(
  whiteboard: Whiteboard,
  replay: Replay,
  at: number,
): { boxes: BoxLook[]; arrows: ArrowLook[]; focus: string[] } {
  const { steps, stored } = replay;
  const played = steps.slice(0, at + 1);
  const step = steps[at];
  const cells = cellsAt(replay, at);
  const focus = [...new Set([...steps, ...stored].flatMap(boxesOf))];

  const arrows = plainArrows(whiteboard).map((arrow): ArrowLook => {
    const own = played.filter(({ box, to }) => box === arrow.from && to === arrow.to);
    if (own.length === 0) return { ...arrow, state: "faint" };
    const lanes = [...new Set(own.map(({ lane }) => lane))].toSorted((a, b) => a - b);
    const labels = lanes.map((it) => badgeOf(letterOf(it), { form: it > 0 ? "rival" : "step" }));
    return { ...arrow, state: own.some(isFault) ? "wrong" : "lit", labels };
  });

  const rowOf = (box: string, row: RowLook): RowLook => {
    const cell = cells[stored.findIndex((it) => it.box === box && it.data === row.name)];
    if (cell === undefined || step === undefined) return row;
    const tone = cell.tone ?? (cell.access && "strong");
    // Show the letters of the two lanes, because the row has no room for both values.
    if (cell.lost !== undefined && isOverwrite(replay))
      return { ...row, tone, formerValue: letterOf(1 - step.lane), value: letterOf(step.lane) };
    return { ...row, tone, value: cell.value };
  };
  const boxes = whiteboard.board.boxes.map((box): BoxLook => {
    const { name } = box;
    const look = plainBox(whiteboard, box);
    const latest = played.findLast((it) => it.box === name);
    const isDown = latest !== undefined && isCrash(latest);
    const lanes = new Set(steps.filter((it) => it.box === name).map(({ lane }) => lane));
    const whole = cells[stored.findIndex((it) => it.box === name && it.data === "")];
    return {
      ...look,
      sizeText: whole?.value,
      regions: undefined,
      rows: look.rows.map((row) => rowOf(name, row)),
      isDimmed: !focus.includes(name),
      hasTwin: lanes.size > 1 && (isOverwrite(replay) || replay.end.rule === "replay-write-kept"),
      halo: whole?.tone ?? (step?.box === name && at < steps.length - 1 ? "strong" : look.halo),
      isDown,
      isFatal: isDown,
    };
  });
  return { boxes, arrows, focus };
}

/** The boxes to zoom in on for a step. Omits a reply's recipient, which is passive and often far away. */
function boxesOf({ box, to, rule }: Pick<ReplayStep, "box" | "to"> & { rule?: string }): string[] {
  return to === undefined || rule === "replay-replies" ? [box] : [box, to];
}
