import { readIndex } from "../../../../graders/katas/index.ts";
import { KataError, suggest } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { appPages } from "../../dialogues/app-pages.ts";

/**
 * The address of a kata, a system, a lesson or a section. Where a name is shared, the first of these
 * wins, and the address names any of them: `designs/leaderboard`.
 * @throws KataError `unknown-page`
 */
export async function findPage(ctx: CliContext, name: string): Promise<string> {
  const pages = appPages(ctx, await readIndex(ctx));
  const [found, ...others] = pages.filter(
    ([short, address]) => short === name || address === `/${name}`,
  );
  for (const [, address] of others)
    ctx.stderr.write(`Another page has this name too: kata open ${address.slice(1)}\n`);
  if (found !== undefined) return found[1];
  const similar = suggest(
    name,
    pages.map(([short]) => short),
  );
  const next =
    similar === undefined ? "Browse them all: kata open" : `Did you mean: kata open ${similar}`;
  throw new KataError("unknown-page", { name, next });
}
