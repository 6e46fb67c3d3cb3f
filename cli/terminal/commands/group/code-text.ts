import type { SharedCode } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { CODE_WITHHELD, NO_SHARED_CODE } from "../../../ui/group/shared-code-words.ts";
import { createStyle } from "../../../ui/text/style.ts";
import { wrap } from "../../../ui/text/wrap.ts";

/** Code is indented, so that none of its lines can pass for another member's heading. */
export function codeText(
  { isSolved, entries }: SharedCode,
  { color, columns }: Pick<CliContext, "color" | "columns">,
): string {
  if (entries.length === 0) return `${wrap(isSolved ? NO_SHARED_CODE : CODE_WITHHELD, columns)}\n`;
  const { bold } = createStyle(color);
  const blocks = entries.map(
    ({ member, points, code }) =>
      `${bold(`${member} reports ${points} points`)}\n\n${code.trimEnd().replace(/^(?=.)/gm, "  ")}\n`,
  );
  return blocks.join("\n");
}
