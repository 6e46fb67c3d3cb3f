import { join } from "node:path";
import type { ClassState } from "../../../../../graders/class/index.ts";
import { type SystemSource, systemsInUse } from "../../../../../graders/designs/index.ts";
import { pathFrom } from "../../../../../graders/files/index.ts";
import { loadKata } from "../../../../../graders/katas/index.ts";
import { KataError } from "../../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../../graders/records/index.ts";
import type { CliContext } from "../../../../context.ts";
import { writeAutograder } from "./write-autograder.ts";

/**
 * Writes an autograder next to the results, if `--format` names Gradescope. A failure is only a
 * warning, because the results are valid without it.
 */
export async function addAutograder(
  ctx: CliContext,
  results: string,
  { rules, katas, freshSeed }: ClassState,
): Promise<void> {
  const platform = "gradescope";
  if (rules.formats?.includes(platform) !== true) return;
  const dir = join(results, platform, "autograder");
  try {
    const steps = await writeAutograder(ctx, {
      platform,
      dir,
      katas: katas
        .filter(({ design }) => design === undefined)
        .map(({ slug }) => loadKata(ctx, slug)),
      designs: katas.flatMap(({ design }) =>
        design === undefined ? [] : { ...design, source: sourceOf(ctx, design.system) },
      ),
      freshSeed,
      due: rules.due,
      latePenalty: rules.latePenalty,
      timeZone: rules.timeZone,
    });
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, dir)}. ${steps.join("\n")}\n`);
  } catch (error) {
    if (!(error instanceof KataError)) throw error;
    ctx.stderr.write(`Warning: no autograder for ${platform}. ${error.message} ${error.hint}\n`);
  }
}

/** @throws KataError `unknown-system` */
function sourceOf({ cwd }: CliContext, slug: string): SystemSource {
  const source = systemsInUse(findWorkspace(cwd)).get(slug);
  if (source === undefined) throw new KataError("unknown-system", { slug, suggestion: "" });
  return source;
}
