import { renderMarkdown } from "../../../graders/worksheets/index.ts";
import {
  type Audience,
  createVariant,
  editionForGuidedWork,
  type Overrides,
  type System,
} from "../../../graders/designs/index.ts";
import { kataRows } from "../../../graders/katas/index.ts";
import type { CliContext } from "../../context.ts";

/** A system's sheet with its usual units, and without hints. `round` is the blank sheet in the edition of mock interviews. */
export async function defaultSheet(
  ctx: CliContext,
  system: System,
  kind: Audience | "round",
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
