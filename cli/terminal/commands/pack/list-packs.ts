import { openPack, readIndex } from "../../../../graders/katas/index.ts";
import type { KataError, LibraryEntry } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import { describePack } from "./describe-pack.ts";

/** Lists the packs from the workspace and `--pack`, with their authors and any problems. */
export async function listPacks(ctx: CliContext, json: boolean): Promise<void> {
  const problems = new Map<string, KataError>();
  const entries = await readIndex(ctx, ({ namespace }, error) => problems.set(namespace, error));
  const katasOf = (namespace: string): LibraryEntry[] =>
    entries.filter((entry) => entry.pack?.namespace === namespace);
  if (json) {
    const packs = ctx.packs.map((location) => {
      const { namespace, source } = location;
      const problem = problems.get(namespace);
      if (problem !== undefined) {
        const { code, message } = problem;
        return { namespace, source, katas: [], problem: { code, message } };
      }
      const katas = katasOf(namespace).map(({ slug }) => slug);
      return { ...openPack(location), source, katas, problem: null };
    });
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, packs }, null, 2)}\n`);
    return;
  }
  for (const location of ctx.packs) {
    const { namespace, source } = location;
    const problem = problems.get(namespace);
    const text =
      problem === undefined
        ? describePack(openPack(location), katasOf(namespace).length)
        : `${namespace}: not used. ${problem.message}`;
    ctx.stdout.write(`${wrap(text, ctx.columns)}\n${wrap(`from ${source}`, ctx.columns, "  ")}\n`);
    if (problem !== undefined) ctx.stdout.write(`${wrap(problem.hint, ctx.columns, "  ")}\n`);
  }
  if (ctx.packs.length > 0) return;
  const none = "No packs here. Add one: kata pack add <folder or npm package>";
  ctx.stdout.write(`${wrap(none, ctx.columns)}\nMake one: kata pack new <name>\n`);
}
