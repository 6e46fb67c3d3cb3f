import {
  editSketch,
  isArranged,
  plainArrowsOf,
  readBoard,
  setNote,
  writePositions,
} from "../../../../graders/designs/index.ts";
import type { Area } from "../layout/area.ts";
import { boxesIn, positionsIn } from "../layout/keep-places.ts";
import { clutterOf, MAX_UNTANGLED_BOXES } from "../layout/tidy-layout.ts";
import { notePlace } from "./place-box.ts";

/**
 * Lays a board out again if an edit made it harder to read, and a tidy layout is better. A board that the user has
 * arranged stays as it is.
 */
export function untangled(before: string, after: string): string {
  const { boxes, sketch } = readBoard(after);
  if (isArranged(after) || boxes.length > MAX_UNTANGLED_BOXES) return after;
  const clutter = clutterIn(after);
  if (clutter === 0 || clutter <= clutterIn(before)) return after;
  const tidy = writePositions(after, positionsIn(writePositions(after, new Map())));
  if (clutterIn(tidy) >= clutter) return after;
  // Each note follows its nearest box.
  let result = editSketch(tidy, () => ({ notes: [] }));
  for (const [index, note] of sketch.notes.entries()) {
    const distanceTo = ({ x, y, height }: Area): number =>
      Math.hypot(x - note.x, y + height - note.y);
    const [nearest] = boxesIn(after).toSorted((a, b) => distanceTo(a) - distanceTo(b));
    result = setNote(result, index, {
      ...note,
      ...notePlace(result, { from: nearest?.name }, note.text),
    });
  }
  return result;
}

function clutterIn(text: string): number {
  return clutterOf(boxesIn(text), plainArrowsOf(readBoard(text)));
}
