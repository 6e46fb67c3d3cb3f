import { readInput } from "../files/read-input.ts";
import { badEncoding } from "../files/read-text-file.ts";
import { EncodingError } from "../model/decode-text.ts";
import { MAX_BYTES } from "../model/input-limits.ts";
import { KataError } from "../model/kata-error.ts";
import { decodeWorksheet } from "../designs/syntax/document/decode-worksheet.ts";
import { parseWorksheet, type Worksheet } from "../designs/syntax/document/parse-worksheet.ts";
import type { FrontMatter } from "../designs/syntax/document/slots.ts";
import { withoutPeriod } from "../designs/text/without-period.ts";
import { textOf } from "../designs/advice/wording/word.ts";
import { migrateSheet } from "./migrate-sheet.ts";

/** A worksheet whose front matter names its design problem. */
export type NamedWorksheet = Worksheet & { readonly front: FrontMatter };

/**
 * Reads a worksheet file.
 *
 * @param shown the path to show in messages
 * @throws KataError `worksheet-missing`, `worksheet-unreadable`, `bad-encoding`
 */
export function readWorksheetFile(file: string, shown: string): NamedWorksheet {
  const worksheet = parseWorksheet(readWorksheetText(file, shown));
  if (isNamed(worksheet)) return worksheet;
  const [problem] = worksheet.problems;
  const why = problem && `line ${problem.line}: ${withoutPeriod(textOf(problem, "terminal"))}`;
  throw unreadable(shown, why ?? "it is empty");
}

function isNamed(worksheet: Worksheet): worksheet is NamedWorksheet {
  return worksheet.front !== undefined;
}

/** The text of a worksheet file, in today's format. @throws KataError `worksheet-missing`, `worksheet-unreadable`, `bad-encoding` */
export function readWorksheetText(file: string, shown: string): string {
  try {
    return migrateSheet(
      decodeWorksheet(readInput(file, MAX_BYTES.worksheetFile, MAX_BYTES.worksheet)),
    );
  } catch (error) {
    if (error instanceof EncodingError) throw badEncoding(shown, error);
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ENOTDIR") {
      throw new KataError("worksheet-missing", { file: shown, slug: "<problem>" }, error);
    }
    throw unreadable(shown, code === "EACCES" ? "permission denied" : (code ?? message), error);
  }
}

function unreadable(file: string, why: string, cause?: unknown): KataError {
  return new KataError("worksheet-unreadable", { file, why }, cause);
}
