import type { KataOnDisk } from "../../../graders/katas/index.ts";
import { isOwnPack } from "../../../graders/records/index.ts";
import type { CliContext } from "../../context.ts";
import type { Face } from "../face.ts";

/**
 * Requires a pack's kata to pass `kata author verify`, now or earlier with the same content.
 * Built-in katas were verified before release. An author who tries a file in their own pack skips
 * verification.
 * @throws KataError `pack-unproven` on findings, `interrupted`, or the error of a broken kata
 */
export async function requireProof(
  ctx: CliContext,
  face: Face,
  { slug, pack }: Pick<KataOnDisk, "slug" | "pack">,
  { isTrial = false }: { readonly isTrial?: boolean } = {},
): Promise<void> {
  if (pack === undefined) return;
  // Imported on demand, so that `kata start` does not load the grader for built-in katas.
  const { proveForUse, screenForUse } = await import("../packs/prove-for-use.ts");
  if (isTrial && isOwnPack(ctx, pack)) await screenForUse(ctx, slug);
  else await proveForUse(ctx, face, slug, pack);
}
