import { withoutControls } from "../../../graders/model/index.ts";

export const MAX_VALUE_LENGTH = 4_000;

/** Text that an attempt has produced, cut to a length that a page can show. */
export function clip(text = "", maxLength: number = MAX_VALUE_LENGTH): string {
  const more = text.length - maxLength;
  const ending = more > 0 ? `… (${more.toLocaleString("en")} more characters)` : "";
  return withoutControls(text.slice(0, maxLength)) + ending;
}
