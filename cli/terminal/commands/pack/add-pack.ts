import { checkPack, findKata, readPack } from "../../../../graders/katas/index.ts";
import { KataError, type Pack, withoutControls } from "../../../../graders/model/index.ts";
import {
  addPackRecord,
  findWorkspace,
  type LocatedPack,
  locatePack,
  readPackRecords,
  sourceOf,
} from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { acceptFingerprint } from "../../../workspace/packs/accept-fingerprint.ts";
import { describePack } from "./describe-pack.ts";

/**
 * Adds a pack to the workspace after checking it statically. None of its code runs.
 * @throws KataError `pack-missing`, `pack-clash`, or the error of an invalid pack
 */
export async function addPack(
  ctx: CliContext,
  source: string,
  fingerprint?: string,
): Promise<void> {
  const workspace = findWorkspace(ctx.cwd);
  const records = readPackRecords(workspace);
  const located = locatePack(ctx.cwd, workspace, source);
  const pack = readPack(located.dir, source);
  const { namespace } = pack;
  const known = records.find((record) => record.namespace === namespace);
  await requireFreeNamespace(ctx, pack, known === undefined ? undefined : sourceOf(known), located);
  const katas = checkPack(pack);
  if (fingerprint !== undefined) acceptFingerprint(ctx, pack, fingerprint);
  addPackRecord(workspace, { namespace, ...located.at });
  const slugs = katas.filter(({ manifest }) => manifest.status === "stable").map((it) => it.slug);
  const verb = known === undefined ? "Added" : "Already here:";
  const lines = [
    `${verb} ${describePack(pack, katas.length)}`,
    ...slugs.map((slug) => `  ${slug}`),
    "",
    ...(pack.isForStudents
      ? [
          `Its fingerprint ${fingerprint === undefined ? "is checked before its first use" : "matches"}.`,
        ]
      : [
          "Each is verified before its first use. To verify all now:",
          `Verify:  kata author verify ${namespace}`,
        ]),
    ...(slugs[0] === undefined ? [] : [`Start:   kata start ${slugs[0]}`]),
  ];
  ctx.stdout.write(withoutControls(`${lines.join("\n")}\n`));
}

/** A namespace must not be used by another pack or by a built-in kata. */
async function requireFreeNamespace(
  ctx: CliContext,
  { namespace }: Pack,
  known: string | undefined,
  { at }: LocatedPack,
): Promise<void> {
  if (known !== undefined && known !== sourceOf(at)) {
    const why = `the pack in ${known} already has that name`;
    const next = `Remove that one first: kata pack remove ${namespace}`;
    throw new KataError("pack-clash", { what: namespace, why, next });
  }
  const builtIn = await findKata({ root: ctx.root }, namespace).catch(() => undefined);
  if (builtIn === undefined) return;
  const next = "Tell its author: the pack needs another namespace in its package.json.";
  throw new KataError("pack-clash", {
    what: namespace,
    why: "a built-in kata has that name",
    next,
  });
}
