import { lstatSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  cannotWrite,
  isFile,
  namesIn,
  pathFrom,
  readTextFile,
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
import { EXIT, type ExitCode, type Kata, type Pack } from "../../../../../graders/model/index.ts";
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

/** Takes the text of a page, and returns it with its generated parts up to date. */
type RefreshPage = (page: string) => string | Promise<string>;
/** Records a file as outdated if its fresh text differs, and writes it unless `--check` is set. */
type UpdateFile = (file: string, page: string, fresh: string) => void;

/** Updates the generated parts of the docs. With --check, only lists the outdated files. */
export async function run(
  outer: CliContext,
  { slug, check, python }: ArgsOf<typeof DOCS>,
): Promise<ExitCode> {
  const ctx = withPackAround(outer);
  const { root, pack, command } = authoredCollection(ctx);
  const isCheck = check === true;
  if (!isCheck) requireEditable(ctx, root);
  // A pack's docs name its katas by folder, without the namespace.
  const katas = findKatas(root).map((location) => loadKataAt(root, location));
  const kataPages = katas.flatMap((kata) => [...pagesOfKata(kata, pack)]);
  const pages = new Map([...kataPages, ...pagesWithTables(root, katas, pack)]);
  const only = slug === undefined ? undefined : (await findKata(ctx, slug)).paths;
  const isSelected = (file: string): boolean =>
    only === undefined || [only.statement, only.notes, only.manifest].includes(file);

  const stale: string[] = [];
  const update: UpdateFile = (file, page, fresh) => {
    if (fresh === withLf(page)) return;
    stale.push(pathFrom(ctx.cwd, file));
    if (!isCheck) saveFile(file, page.includes("\r\n") ? withCrlf(fresh) : fresh);
  };
  if (python !== true)
    await updatePages(
      [...pages].filter(([file]) => isSelected(file)),
      update,
    );
  // The Python files come last, because they are made from the statements.
  for (const kata of katas) if (isSelected(kata.paths.statement)) updatePythonFiles(kata, update);
  if (pack !== undefined && !isCheck) updateTsconfig(root);

  const writeCommand = pack === undefined ? "npm run docs" : `${command} author docs`;
  return reportStale(ctx, stale, isCheck, writeCommand);
}

function pagesOfKata(kata: Kata, pack: Pack | undefined): Map<string, RefreshPage> {
  const { paths } = kata;
  const inPack = pack === undefined ? kata : { ...kata, pack };
  const pages = new Map<string, RefreshPage>();
  pages.set(paths.statement, (page) => refreshStatement(page, inPack));
  if (kata.manifest.kind !== "system") return pages;
  for (const [file, refresh] of figurePages(inPack)) pages.set(file, refresh);
  const refreshCosts = pages.get(paths.manifest);
  pages.set(paths.manifest, async (page) =>
    refreshScaleFigures((await refreshCosts?.(page)) ?? page, inPack),
  );
  return pages;
}

/** The pages that list katas or errors. */
function pagesWithTables(
  root: string,
  katas: readonly Kata[],
  pack: Pack | undefined,
): Map<string, RefreshPage> {
  const entries = katas.map(catalogEntry).filter(({ status }) => status === "stable");
  const pages = new Map<string, RefreshPage>();
  // Lists folders instead of katas, because a chapter whose last kata was deleted still has a table.
  for (const chapter of namesIn(join(root, "katas"))) {
    const table = chapterTable(entries.filter((entry) => entry.chapter === chapter));
    const page = chapterPage(root, chapter);
    if (isFile(page)) pages.set(page, replaceIfMarked("katas", table));
  }
  pages.set(join(root, "README.md"), replaceIfMarked("katas", catalogTable(entries)));
  if (pack !== undefined) return pages;
  pages.set(join(root, "docs/reference/catalog.md"), (page) =>
    replacePart(page, "katas", catalogTable(entries, "../../katas")),
  );
  pages.set(join(root, "docs/reference/errors.md"), (page) =>
    replacePart(page, "errors", errorTable()),
  );
  return pages;
}

function replaceIfMarked(name: string, table: string): RefreshPage {
  return (page) => (page.includes(`<!-- ${name}:begin`) ? replacePart(page, name, table) : page);
}

async function updatePages(
  pages: readonly [file: string, refresh: RefreshPage][],
  update: UpdateFile,
): Promise<void> {
  for (const [file, refresh] of pages) {
    // Never write through a link: it could point outside the collection.
    if (!lstatSync(file, { throwIfNoEntry: false })?.isFile()) continue;
    const page = readTextFile(file);
    update(file, page, await refresh(withLf(page)));
  }
}

function updatePythonFiles(kata: Kata, update: UpdateFile): void {
  for (const [file, fresh] of generatedPythonFiles(kata)) {
    const found = lstatSync(file, { throwIfNoEntry: false });
    if (found?.isFile() === false || !lstatSync(dirname(file)).isDirectory()) continue;
    update(file, found === undefined ? "" : readTextFile(file), fresh);
  }
}

function updateTsconfig(root: string): void {
  try {
    refreshTsconfig(root);
  } catch (error) {
    throw cannotWrite(join(root, "tsconfig.json"), error);
  }
}

function reportStale(
  ctx: CliContext,
  stale: readonly string[],
  isCheck: boolean,
  writeCommand: string,
): ExitCode {
  if (stale.length === 0) {
    ctx.stdout.write("All generated parts are up to date.\n");
    return EXIT.ok;
  }
  const verb = isCheck ? "Out of date" : "Wrote";
  for (const file of stale) ctx.stdout.write(`${verb}: ${file}\n`);
  if (!isCheck) return EXIT.ok;
  ctx.stderr.write(`Write them: ${writeCommand}\n`);
  return EXIT.failed;
}
