import type { Overrides } from "../../../graders/designs/definition/assumption-values.ts";
import type { System } from "../../../graders/designs/definition/system.ts";
import { createVariant } from "../../../graders/designs/definition/variant.ts";
import { kataRows } from "../../../graders/katas/index.ts";
import { type Audience } from "../../../graders/designs/render/render-sheet.ts";
import { renderMarkdown } from "../../../graders/compat/render-markdown.ts";
import type { CliContext } from "../../context.ts";

/** A system's sheet with its usual units, and without hints. */
export async function defaultSheet(
  ctx: CliContext,
  system: System,
  audience: Audience,
  overrides: Overrides = {},
): Promise<string> {
  return renderMarkdown({
    variant: createVariant(system, overrides),
    audience,
    prefix: system.conventions.prefix,
    hints: false,
    katas: await kataRows(ctx, system),
  });
}
