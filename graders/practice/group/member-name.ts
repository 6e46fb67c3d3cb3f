import { oneLine } from "../../content/model/one-line.ts";
import { withoutControls } from "../../content/model/without-controls.ts";

/** A name that is safe to print in other members' terminals. */
export function memberName(typed: string): string {
  return oneLine(withoutControls(typed));
}
