import { readStored, store, storedKeys } from "../../../data/browser-storage.ts";

/*
 * Drafts of each level's board, kept in the browser. The stored value is the starting worksheet, a NUL, and the
 * draft.
 */

/** Returns the learner's draft. Returns `start` if there is none, or if the level's design has changed since. */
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

/**
 * Extracts a worksheet's assumptions, tables, boxes and steps, so that a draft survives a release that changes only
 * the instructions.
 */
function designIn(sheet: string): string | undefined {
  return sheet.match(/^(?:set:|[-|] | {2}).*/gm)?.join("\n");
}

function prefixOf(system: string): string {
  return `kata-level:${system}:`;
}
