import type { KataOnDisk } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";

/**
 * The gate before a pack's kata is used: it passes `kata verify`, now or earlier with the same
 * content. Our own katas were proven before they were published.
 * @throws KataError `pack-unproven` when it has findings, `interrupted`, or what is broken in it.
 */
export async function requireProof(
  ctx: CliContext,
  { slug, pack }: Pick<KataOnDisk, "slug" | "pack">,
): Promise<void> {
  if (pack === undefined) return;
  // Loaded late: `kata start` needs no grader for our own katas.
  const { proveForUse } = await import("./prove-for-use.ts");
  await proveForUse(ctx, slug, pack);
}
