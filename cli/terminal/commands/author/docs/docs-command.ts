import { lstatSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  cannotWrite,
  isFile,
  namesIn,
  pathFrom,
  saveFile,
  withCrlf,
  withLf,
} from "../../../../../graders/files/index.ts";
import {
  catalogEntry,
  chapterPage,
  findKata,
  findKatas,
  generatedPythonFiles,
  loadKataAt,
} from "../../../../../graders/katas/index.ts";
import { EXIT, type ExitCode } from "../../../../../graders/model/index.ts";
import { refreshTsconfig } from "../../../../../graders/records/index.ts";
import type { CliContext } from "../../../../context.ts";
import {
  catalogTable,
  chapterTable,
  errorTable,
  replacePart,
} from "../../../../workspace/packs/authoring/generated-parts.ts";
import { refreshStatement } from "../../../../workspace/packs/authoring/refresh-statement.ts";
import { requireEditable } from "../../../../workspace/packs/may-edit.ts";
import { withPackAround } from "../../../dialogues/packs/pack-around.ts";
import type { ArgsOf } from "../../args-of.ts";
import { authoredCollection } from "../authored-collection.ts";
import type { DOCS } from "../usage.ts";
import { refreshScaleFigures } from "./scale-figures.ts";
import { figurePages } from "./system-parts.ts";

/** Updates the generated parts of the docs. With --check, only lists the outdated files. */
export async function run(
  outer: CliContext,
  { slug, check, python }: ArgsOf<typeof DOCS>,
): Promise<ExitCode> {
  const ctx = withPackAround(outer);
  const { root, pack, command } = authoredCollection(ctx);
  if (check !== true) requireEditable(ctx, root);
  // A pack's docs name its katas by folder, without the namespace.
  const katas = findKatas(root).map((location) => loadKataAt(root, location));
  const entries = katas.map(catalogEntry).filter(({ status }) => status === "stable");
  const replaceIfMarked =
    (name: string, table: string) =>
    (page: string): string =>
      page.includes(`<!-- ${name}:begin`) ? replacePart(page, name, table) : page;
  const pages = new Map<string, (page: string) => string | Promise<string>>();
  for (const kata of katas) {
    const { paths } = kata;
    const inPack = pack === undefined ? kata : { ...kata, pack };
    pages.set(paths.statement, (page) => refreshStatement(page, inPack));
    if (kata.manifest.kind === "system") {
      for (const [file, refresh] of figurePages(inPack)) pages.set(file, refresh);
      const refreshCosts = pages.get(paths.manifest);
      pages.set(paths.manifest, async (page) =>
        refreshScaleFigures((await refreshCosts?.(page)) ?? page, inPack),
      );
    }
  }
  // A chapter whose last kata was deleted still has a table.
  for (const chapter of namesIn(join(root, "katas"))) {
    const table = chapterTable(entries.filter((entry) => entry.chapter === chapter));
    const page = chapterPage(root, chapter);
    if (isFile(page)) pages.set(page, replaceIfMarked("katas", table));
  }
  pages.set(join(root, "README.md"), replaceIfMarked("katas", catalogTable(entries)));
  if (pack === undefined) {
    pages.set(join(root, "docs/reference/catalog.md"), (page) =>
      replacePart(page, "katas", catalogTable(entries, "../../katas")),
    );
    pages.set(join(root, "docs/reference/errors.md"), (page) =>
      replacePart(page, "errors", errorTable()),
    );
  }
  const only = slug === undefined ? undefined : (await findKata(ctx, slug)).paths;
  const stale: string[] = [];
  const update = (file: string, page: string, fresh: string): void => {
    if (fresh === withLf(page)) return;
    stale.push(pathFrom(ctx.cwd, file));
    if (check !== true) saveFile(file, page.includes("\r\n") ? withCrlf(fresh) : fresh);
  };
  for (const [file, generate] of python === true ? [] : pages) {
    if (only !== undefined && ![only.statement, only.notes, only.manifest].includes(file)) continue;
    // Never write through a link: it could point outside the collection.
    if (!lstatSync(file, { throwIfNoEntry: false })?.isFile()) continue;
    const page = readFileSync(file, "utf8");
    update(file, page, await generate(withLf(page)));
  }
  // These come last, because they are made from the statements.
  for (const kata of katas) {
    if (only !== undefined && only.statement !== kata.paths.statement) continue;
    for (const [file, fresh] of generatedPythonFiles(kata)) {
      const found = lstatSync(file, { throwIfNoEntry: false });
      if (found?.isFile() === false || !lstatSync(dirname(file)).isDirectory()) continue;
      update(file, found === undefined ? "" : readFileSync(file, "utf8"), fresh);
    }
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
    ctx.stderr.write(
      `Write them: ${pack === undefined ? "npm run docs" : `${command} author docs`}\n`,
    );
  return check === true && stale.length > 0 ? EXIT.failed : EXIT.ok;
}
