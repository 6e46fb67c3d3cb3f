import { dataLine } from "../../design/own-names.ts";
import { replaceSpans } from "../../text/passage.ts";
import { NO_DESIGN } from "../document/read-design-parts.ts";
import { statementsIn } from "../drawing/read-statements.ts";
import { appendToSection, editAsLf, editProse } from "./edit-lines.ts";
import { readSheet } from "./read-board.ts";

/**
 * Writes the `data:` line that maps a user's name to the problem's data.
 * @param data the data's ID, `other`, or undefined to remove the line and match automatically
 */
export function setDataMeaning(text: string, name: string, data: string | undefined): string {
  const { design = NO_DESIGN } = readSheet(text).worksheet;
  const old = statementsIn(design).data.filter(
    (it) => it.name.toLowerCase() === name.toLowerCase(),
  );
  const sheet = editProse(
    text,
    replaceSpans(
      old.flatMap(({ spans }) => spans),
      "",
    ),
  );
  if (data === undefined) return sheet;
  return editAsLf(sheet, (it) => appendToSection(it, "Boxes", [dataLine(name, data)]));
}
