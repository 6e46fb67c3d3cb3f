import type { System } from "../../../designs/task/system.ts";
import type { Proposal } from "./proposal.ts";
import type { Translation } from "./translation.ts";

export interface Translated {
  readonly system: System;
  readonly sheet: string;
  readonly words: string;
  readonly translation: Translation;
}

/** Pure. @param leftOut the letters of the changes that the user does not want */
export function proposalOf({ sheet }: Translated, _leftOut: readonly string[] = []): Proposal {
  return { sheet, changes: [], flows: [], unused: [], blanks: [] };
}
