import { existsSync } from "node:fs";
import { type KataOnDisk, requireSolutions } from "../../../graders/katas/index.ts";
import { type Context, KataError } from "../../../graders/model/index.ts";
import { readRecords, unlockSolution } from "../../../graders/records/index.ts";

interface OpenOptions {
  readonly givesUp: boolean;
  /** The command that an error suggests with `--give-up`. */
  readonly command?: string;
}

/**
 * Opens our solution, which gives up the attempt unless it is solved. Nothing is recorded if there
 * is no solution to show.
 * @throws KataError `no-solutions`, `content-broken`, `solution-locked`
 */
export function openSolution(
  ctx: Context,
  kata: Pick<KataOnDisk, "slug" | "paths" | "pack">,
  { givesUp, command }: OpenOptions,
): void {
  const { slug, paths } = kata;
  requireSolutions(kata);
  const missing = [paths.statement, paths.reference].find((it) => !existsSync(it));
  if (missing !== undefined)
    throw new KataError("content-broken", { slug, why: `${missing} is missing` });
  unlockSolution(ctx, readRecords(ctx).of(slug), givesUp, command);
}
