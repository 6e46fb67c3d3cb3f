import { spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import * as fs from "node:fs";
import { join, relative } from "node:path";
import { localZone, type Rules, type ClassDesign } from "../../../../../graders/class/index.ts";
import {
  describeFileError,
  filesUnder,
  isInside,
  isMissingOrEmpty,
  makeScratchFolder,
  PACKAGE_ROOT,
  pathFrom,
  readInput,
  removeScratchFolder,
  render,
  replaceFile,
  safeDesignFiles,
  withSlashes,
} from "../../../../../graders/files/index.ts";
import {
  checkPackFiles,
  kataTrees,
  packageVersion,
  packManifest,
  packProof,
  openPack,
} from "../../../../../graders/katas/index.ts";
import {
  decodeText,
  type Kata,
  KataError,
  MAX_BYTES,
  type Pack,
} from "../../../../../graders/model/index.ts";
import type { CliContext } from "../../../../context.ts";
import {
  narrowContents,
  readPackContents,
} from "../../../../workspace/packs/contents/pack-contents.ts";
import { buildForStudents } from "../../../dialogues/packs/build-for-students.ts";
import { requireProof } from "../../../../workspace/katas/require-proof.ts";
import { zipFiles } from "../../../../workspace/zip/zip-archive.ts";
import { terminalFrontEnd } from "../../../dialogues/terminal-front-end.ts";
import { versionName } from "../version-name.ts";
import { type Platform, PLATFORMS } from "./platforms.ts";

export interface Autograder extends Pick<Rules, "due" | "latePenalty" | "timeZone"> {
  readonly platform: Platform;
  readonly katas: readonly Kata[];
  readonly designs: readonly Pick<ClassDesign, "source" | "set">[];
  readonly dir: string;
  /** Defaults to a random seed. */
  readonly freshSeed?: number | undefined;
}

const MARK = "Written by kata class setup, which may overwrite it.";
/** Maximum size of a script to read. Far larger than any script that we generate. */
const MAX_SCRIPT_BYTES = 100_000;

/**
 * Writes everything that a platform needs to grade: its scripts, a tarball of kata, and the packs.
 * @returns the teacher's next steps, one per line
 * @throws KataError `cannot-set-up`, or the error of an invalid pack
 */
export async function writeAutograder(ctx: CliContext, autograder: Autograder): Promise<string[]> {
  const { platform, katas, dir } = autograder;
  const { scripts, payload, isReadByStudents, next } = PLATFORMS[platform];
  const packs = packsOf(ctx, autograder);
  const packPath = ({ namespace }: Pack): string => `${payload}/packs/${namespace}`;
  checkDestination(ctx, autograder, packs);
  // Verifies the katas now, because the platform does not verify them again.
  for (const kata of katas)
    await requireProof(ctx, terminalFrontEnd(ctx), kata, { isForOthers: true });
  warnOfOtherVersion(ctx, autograder);
  const steps: string[] = [next];
  if (platform === "github-actions")
    steps.push(`Its TZ says that times without a zone in roster.csv are in ${localZone()}.`);
  try {
    fs.rmSync(join(dir, payload), { recursive: true, force: true });
    packKata(join(dir, payload));
    for (const pack of packs) {
      const target = join(dir, packPath(pack));
      if (isReadByStudents && !pack.isForStudents) {
        const slugs = autograder.designs.map(({ source }) => source.slug);
        const contents = narrowContents(readPackContents(pack), katas, slugs);
        const fingerprint = await buildForStudents(ctx, contents, target, "warn");
        steps.push(`Students run: kata pack add ${packPath(pack)} --fingerprint ${fingerprint}`);
      } else copyPack(pack, target);
    }
    const data = scriptData(autograder, packs.map(packPath));
    for (const [name, template] of Object.entries(scripts)) {
      const mode = name.endsWith(".yml") ? 0o666 : 0o777;
      replaceFile(join(dir, name), render(`class/${template}`, data), mode);
    }
    if (platform === "gradescope") await writeZip(dir, Object.keys(scripts), payload);
  } catch (error) {
    if (error instanceof KataError) throw error;
    const again = "Fix this, then run the same command.";
    throw new KataError(
      "cannot-set-up",
      { platform, why: describeFileError(error), next: again },
      error,
    );
  }
  return steps;
}

/** Warns before an autograder for designs gets another version of kata, since its students would face other rules. */
function warnOfOtherVersion(ctx: CliContext, { platform, designs, dir }: Autograder): void {
  const script = Object.keys(PLATFORMS[platform].scripts)
    .map((name) => ourScript(join(dir, name)))
    .find((text) => text?.includes(" --designs "));
  if (script === undefined || designs.length === 0) return;
  const [, version] = / kata-version: (\S+)/.exec(script) ?? [];
  if (version === packageVersion()) return;
  ctx.stderr.write(
    `Warning: this autograder had ${versionName(version)}, and now gets ${versionName(packageVersion())}, whose rules may differ.\n` +
      "If students have been graded by it, do not hand it out. Run this command with the earlier version instead.\n",
  );
}

function packsOf(ctx: CliContext, { katas, designs }: Autograder): Pack[] {
  const used = new Set([
    ...katas.map(({ pack }) => pack?.namespace),
    ...designs.map(({ source }) => source.pack),
  ]);
  return ctx.packs.filter(({ namespace }) => used.has(namespace)).map(openPack);
}

function checkDestination(
  ctx: CliContext,
  { platform, katas, designs, dir }: Autograder,
  packs: readonly Pack[],
): void {
  const refuse = (why: string, next: string): never => {
    throw new KataError("cannot-set-up", { platform, why, next });
  };
  if (katas.some(({ pack, root }) => pack === undefined && root !== PACKAGE_ROOT))
    refuse(
      "the katas of KATA_ROOT cannot be carried along",
      "Make them a pack: kata pack new <name>",
    );
  for (const { source } of designs.filter((it) => it.source.origin === "workspace"))
    refuse(
      `the design problem ${source.slug} is in no pack, so it cannot be carried along`,
      "Make a pack with kata pack new <name>, and move the problem to its worksheets/systems/.",
    );
  const { scripts, payload, isReadByStudents } = PLATFORMS[platform];
  const elsewhere = "Name another folder with --out.";
  for (const { root, isForStudents } of packs) {
    if (isInside(join(dir, payload), root)) refuse(`it would replace ${root}`, elsewhere);
    if (isReadByStudents && !isForStudents && isInside(dir, root))
      refuse(`students could read the solutions in ${root}`, elsewhere);
  }
  for (const file of Object.keys(scripts).map((name) => join(dir, name))) {
    if (!mayReplace(file))
      refuse(
        `kata did not write ${pathFrom(ctx.cwd, file)}`,
        "Move it away, or use another --out.",
      );
  }
}

function mayReplace(script: string): boolean {
  return isMissingOrEmpty(script) || ourScript(script) !== undefined;
}

/** The text of a script, if kata wrote it. */
function ourScript(file: string): string | undefined {
  try {
    const text = decodeText(readInput(file, MAX_SCRIPT_BYTES));
    return text.includes(MARK) ? text : undefined;
  } catch {
    return undefined;
  }
}

function scriptData(autograder: Autograder, packs: readonly string[]): Record<string, string> {
  const {
    platform,
    katas,
    designs,
    freshSeed = randomInt(2 ** 31),
    due,
    latePenalty = 0,
  } = autograder;
  return {
    mark: `${MARK} kata-version: ${packageVersion()}`,
    node: process.versions.node,
    payload: PLATFORMS[platform].payload,
    packs: packs.map((path) => ` --pack ${path}`).join(""),
    tasks: taskOptions(autograder),
    needsSandbox: katas.length > 0 ? "yes" : "",
    count: `${katas.length + designs.length}`,
    freshSeed: `${freshSeed}`,
    timeZone: autograder.timeZone ?? localZone(),
    lateRules: due === undefined ? "" : ` --due ${due} --late-penalty ${latePenalty}`,
  };
}

function taskOptions({ katas, designs }: Autograder): string {
  const lists = {
    katas: katas.map(({ slug }) => slug),
    designs: designs.map(({ source }) => source.slug),
  };
  const pairs = designs.flatMap(({ set }) => Object.entries(set).map((pair) => pair.join("=")));
  return [
    ...Object.entries(lists).flatMap(([option, slugs]) =>
      slugs.length === 0 ? [] : `--${option} ${slugs.join(",")}`,
    ),
    // Quotes for bash, which runs the scripts whatever this machine's shell is.
    ...[...new Set(pairs)].map((pair) => `--set '${pair.replaceAll("'", "'\\''")}'`),
  ].join(" ");
}

/** Writes a tarball of kata into `folder`. The autograder needs it, because kata is not published to a registry. */
function packKata(folder: string): void {
  const scratch = makeScratchFolder("pack");
  const args = ["pack", "--ignore-scripts", "--silent", "--pack-destination", "."];
  const isWindows = process.platform === "win32";
  try {
    const { status, stdout, stderr, error } = spawnSync(
      "npm",
      [...args, isWindows ? `"${PACKAGE_ROOT}"` : PACKAGE_ROOT],
      { cwd: scratch, encoding: "utf8", shell: isWindows },
    );
    if (status !== 0) throw new Error(`npm pack failed (${error?.message ?? stderr.trim()})`);
    replaceFile(join(folder, "kata.tgz"), fs.readFileSync(join(scratch, stdout.trim())));
  } finally {
    removeScratchFolder(scratch);
  }
}

function copyPack(pack: Pack, target: string): void {
  checkPackFiles(pack);
  const { root } = pack;
  const parts = [
    packManifest(root),
    ...kataTrees(root).flatMap(filesUnder),
    ...safeDesignFiles(root),
    packProof(root),
    join(root, ".gitattributes"),
  ];
  // Uses the size limit of proof.json, the largest of any pack file. Skips links, which could point outside the
  // pack.
  for (const part of parts.filter((it) => fs.lstatSync(it, { throwIfNoEntry: false })?.isFile()))
    replaceFile(join(target, relative(root, part)), readInput(part, MAX_BYTES.proof));
}

/** Writes autograder.zip, with the scripts at the root of the archive as Gradescope expects. */
async function writeZip(dir: string, scripts: readonly string[], payload: string): Promise<void> {
  const paths = filesUnder(join(dir, payload)).map((file) => withSlashes(relative(dir, file)));
  const zip = await zipFiles(
    [...scripts, ...paths].map((path) => [
      path,
      { bytes: fs.readFileSync(join(dir, path)), executable: scripts.includes(path) },
    ]),
  );
  replaceFile(join(dir, "autograder.zip"), zip);
}
