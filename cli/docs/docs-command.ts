import { lstatSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  catalogEntry,
  findKata,
  findKatas,
  loadKataAt,
  EXIT,
  type ExitCode,
  withCrlf,
  withLf,
} from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { authoredCollection } from "../packs/authored-collection.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { refreshTsconfig } from "../workspace/editor-settings.ts";
import { saveFile } from "../workspace/save-file.ts";
import { cannotWrite } from "../workspace/write-problem.ts";
import { catalogueTable, chapterTable, errorTable, replacePart } from "./generated-parts.ts";
import { refreshStatement } from "./refresh-statement.ts";

/** Writes the generated parts of the documents; with --check, says which are out of date. */
export async function run(ctx: CliContext, { slug, check }: ArgsOf<"docs">): Promise<ExitCode> {
  const { root, pack, command } = authoredCollection(ctx);
  // A pack's own pages name its katas as its folders do.
  const katas = findKatas(root).map((place) => loadKataAt(root, place));
  const entries = katas.map(catalogEntry).filter(({ status }) => status === "stable");
  const replaceIfMarked =
    (name: string, table: string) =>
    (page: string): string =>
      page.includes(`<!-- ${name}:begin`) ? replacePart(page, name, table) : page;
  const pages = new Map<string, (page: string) => string | Promise<string>>();
  for (const kata of katas) {
    const { chapter, paths } = kata;
    pages.set(paths.statement, (page) =>
      refreshStatement(page, pack === undefined ? kata : { ...kata, pack }),
    );
    const table = chapterTable(entries.filter((entry) => entry.chapter === chapter));
    const chapterPage = join(dirname(paths.kataDir), "README.md");
    pages.set(chapterPage, replaceIfMarked("katas", table));
  }
  pages.set(join(root, "README.md"), replaceIfMarked("katas", catalogueTable(entries)));
  if (pack === undefined) {
    pages.set(join(root, "docs/katas.md"), (page) =>
      replacePart(page, "katas", catalogueTable(entries, "../katas")),
    );
    pages.set(join(root, "docs/errors.md"), (page) => replacePart(page, "errors", errorTable()));
  }
  const only = slug === undefined ? undefined : (await findKata(ctx, slug)).paths.statement;
  const stale: string[] = [];
  for (const [file, generate] of pages) {
    if (only !== undefined && file !== only) continue;
    // A link may lead out of the collection, and this writes.
    if (!lstatSync(file, { throwIfNoEntry: false })?.isFile()) continue;
    const page = readFileSync(file, "utf8");
    const fresh = await generate(withLf(page));
    if (fresh === withLf(page)) continue;
    stale.push(pathFrom(ctx.cwd, file));
    if (check !== true) saveFile(file, page.includes("\r\n") ? withCrlf(fresh) : fresh);
  }
  try {
    if (pack !== undefined && check !== true) refreshTsconfig(root);
  } catch (error) {
    throw cannotWrite(join(root, "tsconfig.json"), error);
  }
  const verb = check === true ? "Out of date" : "Wrote";
  for (const file of stale) ctx.stdout.write(`${verb}: ${file}\n`);
  if (stale.length === 0) ctx.stdout.write("All generated parts are up to date.\n");
  if (check === true && stale.length > 0)
    ctx.stderr.write(`Write them: ${pack === undefined ? "npm run docs" : `${command} docs`}\n`);
  return check === true && stale.length > 0 ? EXIT.failed : EXIT.ok;
}
