import { createHash } from "node:crypto";
import { lstatSync, readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { CoachProof } from "../../model/coach-proof.ts";
import { MAX_BYTES, formatLimit } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Pack } from "../../model/pack.ts";
import { HASHED_LINE_ENDS, type LineEnds, withLf } from "../line-ends.ts";
import { filesUnder, packageVersion, packFolders, packManifest, packProof } from "../paths.ts";
import { replaceFile } from "../replace-file.ts";
import { checkPackFiles } from "./check-pack-files.ts";

const FINGERPRINT_DIGITS = 24;

/** Writes the proof of a pack for students, bound to its files as they are now. */
export function writeCoachProof(pack: Pack, figures: CoachProof["figures"]): void {
  const content = contentOf(pack, withLf);
  const proof: CoachProof = { formatVersion: 1, verifiedBy: packageVersion(), content, figures };
  replaceFile(packProof(pack.root), `${JSON.stringify(proof, null, 2)}\n`);
}

/**
 * The proof of a pack for students, and a fingerprint that changes with it and with every other file.
 * @throws KataError `pack-changed` when the proof is not of this content.
 */
export function readCoachProof(pack: Pack): CoachProof & { readonly fingerprint: string } {
  const refuse = (why: string): KataError =>
    new KataError("pack-changed", { namespace: pack.namespace, why });
  const file = packProof(pack.root);
  const stats = lstatSync(file, { throwIfNoEntry: false });
  if (stats !== undefined && stats.size > MAX_BYTES.proof)
    throw refuse(`its proof.json is larger than ${formatLimit(MAX_BYTES.proof)}`);
  const text = stats?.isFile() ? readFileSync(file, "utf8") : "";
  let proof: CoachProof;
  try {
    proof = CoachProof.parse(JSON.parse(text));
  } catch {
    throw refuse("its proof.json is missing or damaged");
  }
  if (!HASHED_LINE_ENDS.some((lineEnds) => proof.content === contentOf(pack, lineEnds)))
    throw refuse("its files differ from those that were verified");
  const digits = createHash("sha256")
    .update(withLf(text))
    .digest("hex")
    .slice(0, FINGERPRINT_DIGITS);
  return { ...proof, fingerprint: digits.replace(/.{4}(?=.)/g, "$&-") };
}

/** The same wherever the pack lies. */
function contentOf(pack: Pack, lineEnds: LineEnds): string {
  checkPackFiles(pack);
  const files = [packManifest(pack.root), ...packFolders(pack.root).flatMap(filesUnder)].map(
    (file) =>
      JSON.stringify([
        relative(pack.root, file).split(sep),
        lineEnds(readFileSync(file, "latin1")),
      ]),
  );
  return createHash("sha256").update(files.sort().join("\n")).digest("hex");
}
