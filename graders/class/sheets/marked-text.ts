import { createHash } from "node:crypto";
import { withLf } from "../../files/line-endings.ts";
import { decodeLossy } from "../../model/decode-text.ts";
import type { ClassState } from "../class-state.ts";
import { gradeKey } from "../plan-class.ts";

/** The encodings that kata 0.8.0 and earlier guessed. */
const FORMER_GUESSES = ["windows-1252", "utf-16le", "utf-16be"];

/**
 * The text for which a class has already marked a worksheet that is not in Unicode. With it, the unchanged file keeps
 * its mark after an upgrade, instead of being refused.
 */
export function markedText({ katas, students }: ClassState, content: Buffer): string | undefined {
  const keys = new Set(
    students.flatMap(({ attempts }) =>
      Object.values(attempts).flatMap((it) => ("key" in it ? it.key : [])),
    ),
  );
  const guesses = FORMER_GUESSES.map((encoding) => decodeLossy(content, encoding));
  // On some versions of Node, those releases got Latin-1 when they asked for Windows-1252.
  return [...guesses, content.toString("latin1")].map(withLf).find((text) => {
    const hash = createHash("sha256").update(text).digest("hex");
    return katas.some(({ slug, specHash }) => keys.has(gradeKey(slug, [specHash], hash)));
  });
}
