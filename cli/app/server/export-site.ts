import { existsSync, readdirSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { z } from "zod";
import {
  cannotWrite,
  isSystemFile,
  pathFrom,
  readState,
  replaceFile,
  shellWord,
} from "../../../graders/files/index.ts";
import {
  checkPack,
  findKatas,
  loadKataAt,
  openPack,
  requireAllowedApis,
} from "../../../graders/katas/index.ts";
import { type Kata, KataError, type Pack, plural } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import type { Face } from "../../workspace/face.ts";
import { requireProof } from "../../workspace/katas/require-proof.ts";
import type { SiteLibrary } from "./site-bundles.ts";
import { siteFiles } from "./site-files.ts";

/** Lists what an export wrote, so that the next one removes nothing else. */
const RECORD_FILE = "kata-site.json";
const ExportRecord = z.object({ files: z.array(z.string().regex(/^(contents\/)?[\w.-]*\w$/)) });

/**
 * Writes the app as static files, with the packs that are in use.
 * @throws KataError `site-folder-taken`, `cannot-write`, or the error of a pack that cannot be used
 */
export async function exportSite(
  ctx: CliContext,
  face: Face,
  folder: string,
  asJson: boolean,
): Promise<void> {
  const dir = resolve(ctx.cwd, folder);
  const shown = pathFrom(ctx.cwd, dir);
  const earlier = earlierFiles(dir, shown);
  const library = await verifiedLibrary(ctx, face);
  const files = await siteFiles(library);
  const record = (names: Iterable<string>): void =>
    replaceFile(join(dir, RECORD_FILE), `${JSON.stringify({ files: [...new Set(names)] })}\n`);
  try {
    // First, so that an export that is interrupted can be repeated.
    record([...earlier, ...files.keys()]);
    for (const [name, content] of files) replaceFile(join(dir, name), content);
    for (const name of earlier) if (!files.has(name)) rmSync(join(dir, name), { force: true });
    record(files.keys());
  } catch (error) {
    throw cannotWrite(shown, error);
  }
  const bytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
  const packs = library.packs.map(({ namespace, isForStudents }) => ({ namespace, isForStudents }));
  const summary = { folder: dir, files: files.size, bytes, katas: library.katas.length, packs };
  ctx.stdout.write(
    asJson
      ? `${JSON.stringify({ schemaVersion: 1, ...summary })}\n`
      : summaryText(shown, library, bytes),
  );
}

/** The files of an earlier export. Hidden files, such as .git, do not make a folder taken. */
function earlierFiles(dir: string, shown: string): readonly string[] {
  const taken = (): KataError => new KataError("site-folder-taken", { folder: shown });
  const record = readState(join(dir, RECORD_FILE), ExportRecord, taken);
  if (record !== undefined || !existsSync(dir)) return record?.files ?? [];
  try {
    const isKept = (name: string): boolean =>
      name.startsWith(".") || name === "CNAME" || isSystemFile(name);
    if (readdirSync(dir).every(isKept)) return [];
  } catch {
    // It is a file, or it cannot be read.
  }
  throw taken();
}

/** A browser cannot verify a pack's kata before its first use, so that happens now. */
async function verifiedLibrary(ctx: CliContext, face: Face): Promise<SiteLibrary> {
  const packs = ctx.packs.map(openPack);
  const isReady = ({ manifest }: Kata): boolean => manifest.status !== "draft";
  const ofPacks = packs.flatMap((pack) => checkPack(pack)).filter(isReady);
  for (const kata of ofPacks) {
    // Its coach has verified it, and hashing it for the site fails if it has changed since.
    if (kata.pack?.isForStudents === true) await requireAllowedApis(kata);
    else await requireProof(ctx, face, kata);
  }
  const own = findKatas(ctx.root).map((place) => loadKataAt(ctx.root, place));
  return { root: ctx.root, packs, katas: [...own, ...ofPacks] };
}

function summaryText(shown: string, { katas, packs }: SiteLibrary, bytes: number): string {
  const count = `${katas.length} ${plural(katas.length, "kata")}`;
  return `${[
    `Wrote the site to ${shown}: ${count}, ${Math.ceil(bytes / 1e6)} MB. None of your own work is in it.`,
    "",
    "Anyone who can open the site can download its specs and solutions.",
    ...packs.map(packNote),
    "",
    `Try it:      npx serve ${shellWord(shown)}`,
    "Publish it:  copy the folder to any static host with HTTPS, such as GitHub Pages",
  ].join("\n")}\n`;
}

function packNote({ namespace, isForStudents }: Pack): string {
  return isForStudents
    ? `The pack ${namespace} is built for students, so it has no solutions.`
    : `That includes the pack ${namespace}. To leave its solutions out, run this in its folder and export the result:\n  kata pack build --for students`;
}
