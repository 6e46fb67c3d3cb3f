import { oneLine } from "../terminal/one-line.ts";
import { withoutControls } from "../terminal/style.ts";

/** A name as the other members see it: nothing in it may steer their terminals. */
export function memberName(typed: string): string {
  return oneLine(withoutControls(typed));
}
