import type { Mistake } from "../../mistakes/read-mistakes.ts";
import { insert, type Insertion } from "./reference-source.ts";

interface Planting {
  readonly id: string;
  readonly bug: string;
  readonly prelude: string;
  readonly insertions: readonly Insertion[];
}

/** The reference in `file`, with code injected into it. */
export function plantedMistake(
  { id, bug, prelude, insertions }: Planting,
  file: string,
  reference: string,
): Mistake {
  return {
    id,
    name: id,
    bug,
    killedBy: [],
    edit: { base: "solution.ts", hunks: [] },
    place: { file, line: 1 },
    source: `${prelude}\n${insert(reference, insertions)}`,
  };
}
