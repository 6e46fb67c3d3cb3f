import { setField } from "../document/front-matter-fields.ts";
import { readFrontMatter } from "../document/read-front-matter.ts";
import { PARTIAL_FIELD, REPAIRS_FIELD, SKIPPED_FIELD } from "../document/slots.ts";

/** The sheet with the note that its author has skipped the estimates. */
export function skipEstimates(text: string): string {
  return setField(text, SKIPPED_FIELD, "estimates");
}

/** The sheet with the note that its drawn requests are to be judged without the others. */
export function markPartial(text: string): string {
  return setField(text, PARTIAL_FIELD, "true");
}

/** The sheet with one more repair counted as kata's. */
export function countRepair(text: string): string {
  const { repairsByKata = 0 } = readFrontMatter(text.split("\n"), () => {}).front ?? {};
  return setField(text, REPAIRS_FIELD, String(repairsByKata + 1));
}
