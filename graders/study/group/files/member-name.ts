import { oneLine } from "../../../model/one-line.ts";
import { withoutControls } from "../../../model/without-controls.ts";

export const MAX_NAME_LENGTH = 40;

/** A name that is safe to print in other members' terminals. */
export function memberName(typed: string): string {
  return oneLine(withoutControls(typed));
}
