import { relative } from "node:path";
import type { Verification } from "../../../../../graders/katas/index.ts";
import { withoutControls } from "../../../../../graders/model/index.ts";
import type { CliContext } from "../../../../context.ts";
import { createStyle } from "../../../../ui/text/style.ts";
import { wrap } from "../../../../ui/text/wrap.ts";

/** Formats a finding: its check, location, message and fix. */
export function findingLines(
  { check, file, line, message, fix }: Verification["findings"][number],
  ctx: CliContext,
): string[] {
  const style = createStyle(ctx.color);
  return [
    `  ${style.cyan(check)}  ${relative(ctx.cwd, file)}:${line}`,
    wrap(withoutControls(message), ctx.columns, "    "),
    wrap(style.dim(fix), ctx.columns, "    "),
  ];
}
