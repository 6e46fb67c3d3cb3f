import { renderReadable } from "../../../graders/worksheets/index.ts";
import {
  type Audience,
  createVariant,
  type Overrides,
  type System,
} from "../../../graders/designs/index.ts";
import { kataRows } from "../../../graders/katas/index.ts";
import type { CliContext } from "../../context.ts";

/** A problem's worksheet with its default units, and without hints. */
export async function defaultSheet(
  ctx: CliContext,
  system: System,
  audience: Audience,
  overrides: Overrides = {},
): Promise<string> {
  return renderReadable({
    variant: createVariant(system, overrides),
    audience,
    prefix: system.conventions.prefix,
    hints: false,
    katas: await kataRows(ctx, system),
  });
}
