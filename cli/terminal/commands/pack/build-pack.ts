import { basename, resolve } from "node:path";
import { pathFrom, shellWord } from "../../../../graders/files/index.ts";
import { openPack, readPack, requireSolutions } from "../../../../graders/katas/index.ts";
import { KataError, type Pack } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { finishKata, type KataChange } from "../../../workspace/packs/authoring/finish-kata.ts";
import { isUnwritten } from "../../../workspace/packs/authoring/kata-templates.ts";
import { readableAnswersText } from "../../../workspace/packs/contents/contents-text.ts";
import {
  countContents,
  describeContents,
  type PackContents,
  readPackContents,
} from "../../../workspace/packs/contents/pack-contents.ts";
import { inspectPack } from "../../../workspace/packs/inspect-pack.ts";
import { buildForStudents } from "../../dialogues/packs/build-for-students.ts";
import type { ArgsOf } from "../args-of.ts";
import { chooseContents } from "./choose-contents.ts";
import type { PACK } from "./usage.ts";

/** Writes a copy of a pack for students, and prints its fingerprint. */
export async function buildPack(ctx: CliContext, args: ArgsOf<typeof PACK>): Promise<void> {
  if (args.for !== "students") {
    const example = "--for students";
    throw new KataError("missing-argument", { command: "pack build", what: example, example });
  }
  const pack = packToBuild(ctx, args.name);
  const { namespace, root } = pack;
  requireSolutions({ slug: namespace, pack });
  await finishKatas(ctx, pack);
  const inspected = inspectPack(ctx, pack);
  const { contents, notes } = chooseContents(inspected, ctx.cwd);
  const dir = resolve(ctx.cwd, args.out ?? `${namespace}-for-students`);
  const location = { namespace, dir: root, source: root, given: true, indexFile: undefined };
  const packs = [location, ...ctx.packs.filter((it) => it.namespace !== namespace)];
  const fingerprint = await buildForStudents({ ...ctx, packs }, contents, dir, "refuse");
  // Uses only the folder's name, because the student's path to it will differ.
  const command = `kata pack add ${shellWord(basename(dir))} --fingerprint ${fingerprint}`;
  if (args.json === true) {
    const built = {
      namespace,
      folder: dir,
      katas: contents.katas.map(({ slug }) => slug),
      designTasks: contents.designTasks.map(({ slug }) => slug),
      counts: countContents(contents),
      unused: inspected.unused,
      fingerprint,
      command,
    };
    for (const note of notes) ctx.stderr.write(`${note}\n`);
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, ...built }, null, 2)}\n`);
    return;
  }
  const paragraphs = [
    `Wrote the student's copy to ${pathFrom(ctx.cwd, dir)}\nIt has ${describeContents(contents)}.\n${namesText(contents)}${leftOutText(contents)}`,
    readableAnswersText([contents]),
    ...notes.map((note) => `${note}\n`),
    `Hand out that folder. Students put it into their own practice folder, and run this there:\n  ${command}\n`,
  ];
  ctx.stdout.write(paragraphs.filter((text) => text !== "").join("\n"));
}

/** Removes leftovers of the example from the author's katas, and prints each change. */
async function finishKatas(ctx: CliContext, pack: Pack): Promise<void> {
  for (const kata of readPackContents(pack).katas.filter((it) => !isUnwritten(it))) {
    const command = `kata --pack ${shellWord(pathFrom(ctx.cwd, pack.root) || ".")} author docs ${kata.slug}`;
    for await (const change of finishKata(kata))
      ctx.stderr.write(`${changeText(change, pathFrom(ctx.cwd, change.file), command)}\n`);
  }
}

function changeText(change: KataChange, file: string, docsCommand: string): string {
  if (change.kind === "deleted")
    return `Deleted ${file}: it was the example's, and does not fit your stub.`;
  if (change.kind === "dropped") {
    const fields = change.fields.map((field) => `"${field}"`).join(" and ");
    return `Removed the example's ${fields} from ${file}: your service has other methods.`;
  }
  const what = change.part === undefined ? file : `the ${change.part} in ${file}`;
  return change.kind === "generated"
    ? `Updated ${what}.`
    : `Warning: kept ${what}, though kata would generate something else.\n  To overwrite the kata's generated parts: ${docsCommand}`;
}

function namesText({ katas, designTasks }: PackContents): string {
  return [
    ...katas.map(({ slug, manifest }) => `  ${slug}: ${manifest.title}\n`),
    ...designTasks.map(({ slug }) => `  ${slug} (design problem)\n`),
  ].join("");
}

function leftOutText({ katas, designTasks }: PackContents): string {
  return [
    katas.length > 0 ? "It leaves out the katas' solutions, notes and wrong answers.\n" : "",
    designTasks.length > 0
      ? "It leaves out the design problems' other correct designs, and their wrong ones.\n"
      : "",
  ].join("");
}

/** The pack named by namespace or folder. Defaults to `--pack`, then to the current folder. */
function packToBuild({ packs, cwd }: CliContext, name: string | undefined): Pack {
  const location = packs.find((it) => (name === undefined ? it.given : it.namespace === name));
  return location === undefined
    ? readPack(resolve(cwd, name ?? "."), name ?? ".")
    : openPack(location);
}
