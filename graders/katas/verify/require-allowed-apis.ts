import { relative } from "node:path";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import { forbiddenApis } from "./checks/forbidden-apis.ts";

/**
 * Runs the one check that no pack may skip: its code has no access to the host machine.
 * @throws KataError `content-broken`
 */
export async function requireAllowedApis(kata: Kata): Promise<void> {
  const [finding] = await forbiddenApis.find({ ...kata, wrongs: [] });
  if (finding === undefined) return;
  const why = `${relative(kata.root, finding.file)}:${finding.line}: ${finding.message}`;
  throw new KataError("content-broken", { slug: kata.slug, why });
}
