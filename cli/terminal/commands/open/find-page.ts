import { readIndex } from "../../../../graders/katas/index.ts";
import { KataError, suggest } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import { DRILL_KINDS, readDrillAnswers } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { manualFiles } from "../../../workspace/adapter/reading/manual-files.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { appPages } from "../../dialogues/app-pages.ts";

/**
 * Returns the app address of a kata, a design problem, a lesson, a section or a drill. If several share the name,
 * the first in that order wins. A full address such as `designs/leaderboard` selects a specific one.
 * @throws KataError `unknown-page`
 */
export async function findPage(ctx: CliContext, name: string): Promise<string> {
  const pages = appPages(ctx, await readIndex(ctx));
  const [found, ...others] = pages.filter(
    ([short, address]) => short === name || address === `/${name}`,
  );
  for (const [, address] of others.filter((other) => other[1] !== found?.[1]))
    ctx.stderr.write(`Another page has this name too: kata open ${address.slice(1)}\n`);
  if (found !== undefined) return found[1];
  if (await isDrillPage(ctx, `/${name}`)) return `/${name}`;
  const inManual = manualAddress(name);
  if (inManual !== undefined) return inManual;
  const similar = suggest(
    name,
    pages.map(([short]) => short),
  );
  const next =
    similar === undefined ? "Browse them all: kata open" : `Did you mean: kata open ${similar}`;
  throw new KataError("unknown-page", { name, next });
}

/** The address of `manual/guide/plan`, or of a page's path, such as `docs/glossary.md`. */
function manualAddress(name: string): string | undefined {
  const [, page] = /^(?:manual|docs)\/([\w/-]+)(?:\.md)?$/.exec(name) ?? [];
  return page !== undefined && manualFiles().has(page) ? ADDRESS.manualPage(page) : undefined;
}

/** Whether the address is a drill's. Drills are looked up separately, because `appPages` cannot list so many. */
async function isDrillPage(ctx: CliContext, address: string): Promise<boolean> {
  for (const kind of DRILL_KINDS) {
    const prefix = ADDRESS.drill(kind, "");
    if (!address.startsWith(prefix)) continue;
    const { findDrill } = await import("../../../workspace/drills/list-drills.ts");
    const id = address.slice(prefix.length);
    if ((await findDrill(ctx, { kind, id })) !== undefined) return true;
    // A drill that was answered and later removed still has a page, which says that it was removed.
    const answers = readDrillAnswers(ctx, findWorkspace(ctx.cwd));
    return answers.some((it) => it.kind === kind && it.id === id);
  }
  return false;
}
