import type { Overrides } from "../../../graders/designs/definition/assumption-values.ts";
import type { System } from "../../../graders/designs/definition/system.ts";
import { createVariant } from "../../../graders/designs/definition/variant.ts";
import { kataRows } from "../../../graders/designs/render/kata-rows.ts";
import { type Audience, renderMarkdown } from "../../../graders/designs/render/render-markdown.ts";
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
