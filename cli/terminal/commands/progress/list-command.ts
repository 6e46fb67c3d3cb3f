import { LEVEL_ORDER } from "../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, requireOneOf } from "../../../../graders/model/index.ts";
import { isByOlderSpec } from "../../../../graders/records/index.ts";
import {
  chooseNext,
  isCoreKata,
  readAgenda,
  readKataList,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { chapterTable } from "../../../ui/chapter-table.ts";
import { listTable } from "../../../ui/list-table.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import type { ArgsOf } from "../args-of.ts";
import { nextLine } from "./step-text.ts";
import type { LIST } from "./usage.ts";

/** Lists the katas with the user's progress. It avoids heavy imports. */
export async function run(ctx: CliContext, args: ArgsOf<typeof LIST>): Promise<ExitCode> {
  const { rows: index, records, language } = await readKataList(ctx);
  const chapters = [...new Set(index.map((entry) => entry.chapter))].sort();
  if (args.chapter !== undefined) requireOneOf("list", "--chapter", args.chapter, chapters);
  if (args.level !== undefined) requireOneOf("list", "--level", args.level, LEVEL_ORDER);

  const rows = index
    .filter((entry) => args.chapter === undefined || entry.chapter === args.chapter)
    .filter((entry) => args.level === undefined || entry.level === args.level)
    .filter((entry) => args.language !== "python" || entry.python)
    .filter(({ slug, title, chapter }) =>
      `${slug} ${title} ${chapter}`.toLowerCase().includes(args.word?.toLowerCase() ?? ""),
    );

  if (args.json === true) {
    const katas = rows.map(({ record, pack, ...entry }) => ({
      ...entry,
      pack: pack ?? null,
      python: entry.python === true,
      core: isCoreKata(entry),
      state: record.state,
      solved: record.isSolved,
      best: record.best?.points ?? null,
      isByOlderSpec: isByOlderSpec(record, entry),
    }));
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, katas }, null, 2)}\n`);
    return EXIT.ok;
  }
  if ((args.word ?? args.chapter ?? args.level ?? args.language) !== undefined) {
    ctx.stdout.write(listTable(rows, chooseNext(rows, records, language), ctx));
    return EXIT.ok;
  }
  const advice = nextLine((await readAgenda(ctx, { index, records, language })).step, ctx);
  if (args.all === undefined && rows.some(isCoreKata)) {
    const ofPacks = rows.filter(({ pack }) => pack !== undefined);
    // Whoever has added a pack wants to see its katas.
    if (ofPacks.length > 0)
      ctx.stdout.write(`${listTable(ofPacks, chooseNext(ofPacks, records, language), ctx)}\n`);
    ctx.stdout.write(
      chapterTable(rows, (some) => chooseNext(some, records, language), advice, ctx),
    );
  } else {
    ctx.stdout.write(`${listTable(rows, undefined, ctx)}${wrap(advice, ctx.columns)}\n`);
  }
  return EXIT.ok;
}
