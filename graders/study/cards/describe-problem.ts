import { relative } from "node:path";
import { isInside, withSlashes } from "../../files/canonical-path.ts";
import type { Library } from "../../model/pack.ts";
import { readablePacks } from "../syllabus/pack-chapters.ts";
import type { ContentProblem } from "./read-cards.ts";

/** Tells a student why a card is missing, in words that they can pass on to the pack's author. */
export function describeProblem(library: Library, { file, line, text }: ContentProblem): string {
  const pack = readablePacks(library).find(({ root }) => isInside(root, file));
  const path = withSlashes(relative(pack?.root ?? library.root, file));
  return pack === undefined
    ? `Cards are missing because of line ${line} of ${path}. ${text}`
    : `Cards of the pack ${pack.namespace} are missing because of line ${line} of its ${path}. ${text}`;
}
