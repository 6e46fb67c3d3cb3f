import { readStored, store, storedKeys } from "../../../data/browser-storage.ts";

/* The learner's board of each level stays in the browser. It is stored after the worksheet that it started from. */

/** The starting worksheet, if the learner has not edited it, or if the level's design has changed since. */
export function readDraft(system: string, stage: string, start: string): string {
  const [base = "", draft] = readStored(prefixOf(system) + stage)?.split("\0") ?? [];
  return designIn(base) === designIn(start) ? (draft ?? start) : start;
}

export function keepDraft(system: string, stage: string, start: string, text: string): void {
  store(prefixOf(system) + stage, text === start ? undefined : `${start}\0${text}`);
}

export function dropDrafts(system: string): void {
  for (const key of storedKeys(prefixOf(system))) store(key, undefined);
}

/** The assumptions, tables, boxes and steps. A release may change the edition and the instructions around them. */
function designIn(sheet: string): string | undefined {
  return sheet.match(/^(?:set:|[-|] | {2}).*/gm)?.join("\n");
}

function prefixOf(system: string): string {
  return `kata-level:${system}:`;
}
