import { inLanguage } from "../../katas/catalog/in-language.ts";
import { readStub } from "../../katas/catalog/levels/read-stub.ts";
import { tokensOf } from "../../katas/catalog/tokens.ts";
import { describeFileError } from "../../files/describe-file-error.ts";
import { readInput } from "../../files/read-input.ts";
import { decodeText } from "../../model/decode-text.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import type { Kata } from "../../model/kata.ts";
import { languageOf } from "../../model/language.ts";
import { isFullGrade } from "../../records/history/grade.ts";
import type { KataRecord } from "../../records/history/kata-record.ts";
import type { AttemptToRegrade } from "./choose-attempts.ts";

/**
 * Why regrading this file would say nothing about the user's work; undefined if it can be regraded.
 */
export function regradeObstacle(
  kata: Kata,
  { file, grade }: AttemptToRegrade,
  { best, attempts }: KataRecord,
): string | undefined {
  const currentGrades = attempts.at(-1)?.grades ?? [];
  const hasStartedOver =
    best !== undefined && !currentGrades.includes(best) && !currentGrades.some(isFullGrade);
  if (grade === undefined && hasStartedOver)
    return `the code that was graded is gone or changed. Grade what you have: kata grade ${kata.slug}`;
  let source: string;
  try {
    source = decodeText(readInput(file, MAX_BYTES.attempt));
  } catch (error) {
    return `its file cannot be read: ${describeFileError(error)}`;
  }
  return isStub(inLanguage(kata, languageOf(file)), source)
    ? "it is still the untouched stub"
    : undefined;
}

/**
 * Compares tokens, because comments differ between releases and an editor may reformat the file.
 */
function isStub({ paths }: Kata, source: string): boolean {
  const shapeOf = (text: string): string => tokensOf(text, languageOf(paths.stub)).join(" ");
  return [undefined, 1].some((level) => shapeOf(readStub(paths, level)) === shapeOf(source));
}
