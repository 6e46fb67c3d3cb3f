import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { familyFiles } from "../catalog/families.ts";
import { kataFolders } from "../catalog/paths.ts";
import { isPythonFile } from "../catalog/python-paths.ts";
import { filesUnder } from "../../files/files-under.ts";
import { decodeLossy } from "../../model/decode-text.ts";
import { parseStatement } from "../catalog/statement.ts";
import { writeManifest } from "../catalog/write-manifest.ts";
import { linesOf } from "../mistakes/edit.ts";
import { readMistakes } from "../mistakes/read-mistakes.ts";
import { formerCheckId } from "../../model/check-ids.ts";
import type { Kata } from "../../model/kata.ts";
import { isLegacy } from "./remarks.ts";

/**
 * Hashes the parts of a kata that a full verification depends on: code, edits and their killers, rule numbers, kind,
 * levels, round and waivers. Prose, Python, the engine, Node and the machine are excluded.
 */
export function contentHash(kata: Kata): string {
  const { root, paths, manifest } = kata;
  const prose = [
    paths.statement,
    paths.notes,
    paths.mistakes,
    paths.cards,
    paths.manifest,
    paths.roundGuide,
    paths.roundAnswers,
  ];
  const files = [...kataFolders(paths).flatMap(filesUnder), ...familyFiles(paths)];
  const statement = existsSync(paths.statement) ? readFileSync(paths.statement, "utf8") : "";
  const content = {
    code: files
      .filter((file) => !prose.includes(file) && file !== paths.verdicts)
      .filter((file) => !isPythonFile(paths, file))
      .map((file) => [relative(root, file).split(sep), linesOf(decodeLossy(readFileSync(file)))]),
    mistakes: readMistakes(kata).map(({ id, killedBy, edit }) => [id, killedBy, edit]),
    rules: [...parseStatement(statement).rules.keys()],
    kind: manifest.kind,
    levels: manifest.levels?.map(({ rules, methods, properties, examples }) => [
      rules,
      methods,
      properties,
      examples,
    ]),
    round: manifest.round && [manifest.round.acts, manifest.round.keeps],
    ...(!isLegacy(kata) && { isStrict: true }),
    judgeVersion: manifest.judgeVersion,
    waivers: manifest.waivers.map(({ check, about }) => [formerCheckId(check), about]),
  };
  return createHash("sha256").update(JSON.stringify(content)).digest("hex").slice(0, 16);
}

/** Whether kata.json records a full verification of this content. A pack's record is not trusted. */
export function isProven(kata: Kata): boolean {
  return kata.pack === undefined && kata.manifest.proven === contentHash(kata);
}

/**
 * Records a full verification of the content with this hash in kata.json. Skips packs, which are not ours to write
 * to, and the flat layout, which older versions must still read.
 */
export function recordProof(kata: Kata, proven: string): void {
  const { pack, paths, manifest } = kata;
  if (pack !== undefined || paths.isFlat || manifest.proven === proven) return;
  try {
    writeManifest(paths.manifest, () => ({ proven }));
  } catch {
    // In a read-only collection nothing is recorded, so the kata is verified again next time.
  }
}
