import { findName } from "../../text/names.ts";
import { isAccess } from "../drawing/typed-steps.ts";
import { columnsOf, parametersOf, storedIds } from "./own-names.ts";
import type { LinePart, LinePlace } from "./step-line.ts";

/** The columns of a part's table. A key can also come from the API, or from another table. */
export function slotNames(
  { verb, data }: LinePart,
  place: LinePlace,
  isKey: boolean,
): { label: string; detail: string }[] {
  const names = columnsOf(place.text, data).map((label) => ({
    label,
    detail: `column in ${data}`,
  }));
  if (isKey)
    names.push(...parametersOf(place).map((label) => ({ label, detail: "API parameter" })));
  if (!isAccess(verb))
    names.push(...storedIds(place.text).map((label) => ({ label, detail: "stored ID" })));
  return names.filter((it) => names.find(({ label }) => findName([label], it.label)) === it);
}
