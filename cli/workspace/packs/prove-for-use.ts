import { isProof, loadKata, requireAllowedApis } from "../../../graders/katas/index.ts";
import { KataError, type Pack } from "../../../graders/model/index.ts";
import { isOwnPack } from "../../../graders/records/index.ts";
import type { CliContext } from "../../context.ts";
import type { Face } from "../face.ts";
import { isUsable, languageToProve, markUsable, proveKatas } from "./prove-katas.ts";
import { requireAccepted } from "./accept-fingerprint.ts";

/**
 * The only timing check that can block a kata: its reference does not finish even on an idle
 * machine.
 */
const REFERENCE = "reference-passes";
/** Only a scaling round reads these texts, and it reports a file that it cannot read. */
const ROUND_GUIDE = "round-guide";

/**
 * Verifies a pack's kata before its first use. A slow spec or a noisy machine does not block it.
 * @param needsPython false leaves out the Python port, whose faults must not cost the kata itself
 */
export async function proveForUse(
  ctx: CliContext,
  face: Face,
  slug: string,
  pack: Pack,
  needsPython: boolean,
): Promise<void> {
  const kata = loadKata(ctx, slug);
  if (pack.isForStudents) {
    await requireAccepted(ctx, face, pack);
    return await requireAllowedApis(kata);
  }
  const language = languageToProve(kata, needsPython);
  if (isUsable(ctx, kata) || isUsable(ctx, kata, language)) return;
  const [proof] = await face.verify(slug, (signal, progress) =>
    proveKatas(ctx, [kata], { signal, progress, language }),
  );
  if (proof === undefined || isProof(proof.result)) return;
  const findings = proof.result.findings.filter(
    ({ check, timing }) => (timing === undefined && check !== ROUND_GUIDE) || check === REFERENCE,
  );
  const [first] = findings;
  if (first === undefined) {
    // Verification stops when the reference times out, so it must run again at the next use.
    const stoppedEarly = proof.result.notMeasured.some(({ check }) => check === REFERENCE);
    if (!stoppedEarly) markUsable(ctx, kata, proof.result, language);
    return;
  }
  const count = findings.length === 1 ? "1 finding" : `${findings.length} findings, first`;
  const finding = `${count}: ${first.message}`;
  const report = isOwnPack(ctx, pack) ? "" : `. Then tell the author of the pack: ${pack.author}`;
  throw new KataError("pack-unproven", { slug, finding, report });
}

/** The only check on a kata that is not verified here: its code uses no forbidden APIs. */
export async function screenForUse(ctx: CliContext, slug: string): Promise<void> {
  await requireAllowedApis(loadKata(ctx, slug));
}
