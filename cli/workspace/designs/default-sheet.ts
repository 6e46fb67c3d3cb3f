import { renderMarkdown } from "../../../graders/worksheets/index.ts";
import {
  createVariant,
  editionForGuidedWork,
  type Overrides,
  type System,
} from "../../../graders/designs/index.ts";
import { kataRows } from "../../../graders/katas/index.ts";
import type { CliContext } from "../../context.ts";
import type { SheetKind } from "../api/site-contents.ts";

/** A system's sheet with its usual units, and without hints. */
export async function defaultSheet(
  ctx: CliContext,
  system: System,
  kind: SheetKind,
  overrides: Overrides = {},
): Promise<string> {
  return renderMarkdown({
    variant: createVariant(system, overrides),
    audience: kind === "round" ? "candidate" : kind,
    edition: kind === "round" ? editionForGuidedWork(system.design) : undefined,
    prefix: system.conventions.prefix,
    hints: false,
    katas: await kataRows(ctx, system),
  });
}
