import { checkPack, KataError, type Pack, findKata, readPack } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { withoutControls } from "../terminal/style.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { acceptFingerprint } from "./accept-fingerprint.ts";
import { describePack } from "./describe-pack.ts";
import { type LocatedPack, locatePack, sourceOf } from "./locate-pack.ts";
import { addPackRecord, readPackRecords } from "./pack-records.ts";

/**
 * Adds a pack to the workspace, once all of it that can be read is in order. Nothing of it is run.
 * @throws KataError `pack-missing`, `pack-clash`, or what is wrong with the pack.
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
  await requireFree(ctx, pack, known === undefined ? undefined : sourceOf(known), located);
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
          `Verify:  kata verify ${namespace}`,
        ]),
    ...(slugs[0] === undefined ? [] : [`Start:   kata start ${slugs[0]}`]),
  ];
  ctx.stdout.write(withoutControls(`${lines.join("\n")}\n`));
}

/** A namespace stands for one pack, and never for one of our own katas. */
async function requireFree(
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
  const own = await findKata({ root: ctx.root }, namespace).catch(() => undefined);
  if (own === undefined) return;
  const next = "Tell its author: the pack needs another namespace in its package.json.";
  throw new KataError("pack-clash", {
    what: namespace,
    why: "a built-in kata has that name",
    next,
  });
}
