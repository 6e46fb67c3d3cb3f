import { systemSources } from "../../../../graders/designs/index.ts";
import { openPack, readCoachProof } from "../../../../graders/katas/index.ts";
import { type Finding, KataError, withoutControls } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import { clashesText, skippedText } from "../../../workspace/packs/contents/contents-text.ts";
import { findNameClashes } from "../../../workspace/packs/contents/name-clashes.ts";
import {
  countContents,
  type PackContents,
  readPackContents,
} from "../../../workspace/packs/contents/pack-contents.ts";
import { describePack } from "./describe-pack.ts";

type ListedPack = { readonly namespace: string; readonly source: string } & (
  | { readonly contents: PackContents; readonly clashes: readonly Finding[] }
  | { readonly problem: KataError }
);

/** Lists the packs from the workspace and `--pack`, with what they carry and any problems. */
export function listPacks(ctx: CliContext, json: boolean): void {
  const sources = systemSources(findWorkspace(ctx.cwd), ctx.packs);
  const packs = ctx.packs.map((location): ListedPack => {
    const { namespace, source } = location;
    try {
      const pack = openPack(location);
      if (pack.isForStudents) readCoachProof(pack);
      const contents = readPackContents(pack);
      return { namespace, source, contents, clashes: findNameClashes(contents, sources) };
    } catch (error) {
      if (!(error instanceof KataError)) throw error;
      return { namespace, source, problem: error };
    }
  });
  if (json) {
    ctx.stdout.write(
      `${JSON.stringify({ schemaVersion: 1, packs: packs.map(packJson) }, null, 2)}\n`,
    );
    return;
  }
  for (const pack of packs) ctx.stdout.write(withoutControls(packText(pack, ctx.columns)));
  if (packs.length > 0) return;
  const none = "No packs here. Add one: kata pack add <folder or npm package>";
  ctx.stdout.write(`${wrap(none, ctx.columns)}\nMake one: kata pack new <name>\n`);
}

function packJson(listed: ListedPack): object {
  const { namespace, source } = listed;
  if ("problem" in listed) {
    const { code, message } = listed.problem;
    return { namespace, source, katas: [], designTasks: [], problem: { code, message } };
  }
  const { pack, katas, drafts, designTasks } = listed.contents;
  return {
    ...pack,
    source,
    katas: [...katas, ...drafts].map(({ slug }) => slug),
    designTasks: designTasks.map(({ slug }) => slug),
    counts: countContents(listed.contents),
    clashes: listed.clashes.map(({ about, message }) => ({ designTask: about, message })),
    skippedTasks: listed.contents.skippedTasks,
    problem: null,
  };
}

function packText(listed: ListedPack, columns: number): string {
  const [title = "", ...details] =
    "problem" in listed
      ? [`${listed.namespace}: ${listed.problem.message}`, listed.problem.hint]
      : [
          describePack(listed.contents),
          skippedText(listed.namespace, listed.contents.skippedTasks),
          clashesText(listed.clashes),
        ].flatMap((text) => text.split("\n"));
  const lines = [`from ${listed.source}`, ...details].filter((line) => line !== "");
  return `${[wrap(title, columns), ...lines.map((line) => wrap(line.trim(), columns, "  "))].join("\n")}\n`;
}
