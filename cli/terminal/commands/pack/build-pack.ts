import { resolve } from "node:path";
import { pathFrom, shellWord } from "../../../../graders/files/index.ts";
import {
  checkPack,
  openPack,
  readPack,
  requireSolutions,
} from "../../../../graders/katas/index.ts";
import { KataError, type Pack, plural } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { buildForStudents } from "../../dialogues/packs/build-for-students.ts";
import type { ArgsOf } from "../args-of.ts";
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
  const katas = checkPack(pack).filter(({ manifest }) => manifest.status === "stable");
  if (katas.length === 0) {
    const next = 'Set "status": "stable" in the kata.json of those that are ready.';
    throw new KataError("pack-not-built", { namespace, why: "all its katas are drafts", next });
  }
  const dir = resolve(ctx.cwd, args.out ?? `${namespace}-for-students`);
  const packs = [{ namespace, dir: root, source: root, given: true, indexFile: undefined }];
  const fingerprint = await buildForStudents({ ...ctx, packs }, pack, katas, dir);
  const folder = pathFrom(ctx.cwd, dir);
  const built = { namespace, folder: dir, katas: katas.map(({ slug }) => slug), fingerprint };
  ctx.stdout.write(
    args.json === true
      ? `${JSON.stringify({ schemaVersion: 1, ...built }, null, 2)}\n`
      : `Wrote ${katas.length} ${plural(katas.length, "kata")} without solutions to ${folder}\n\n` +
          "Hand out that folder, and post this command on your course page:\n" +
          `  kata pack add ${shellWord(folder)} --fingerprint ${fingerprint}\n`,
  );
}

/** The pack named by namespace or folder. Defaults to `--pack`, then to the current folder. */
function packToBuild({ packs, cwd }: CliContext, name: string | undefined): Pack {
  const location = packs.find((it) => (name === undefined ? it.given : it.namespace === name));
  return location === undefined
    ? readPack(resolve(cwd, name ?? "."), name ?? ".")
    : openPack(location);
}
