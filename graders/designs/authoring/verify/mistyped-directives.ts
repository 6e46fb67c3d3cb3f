import { distance } from "fastest-levenshtein";
import type { ScriptProblem } from "../../walk-through/script.ts";

/** Finds misspelled directives, such as `fials: peak`, which would otherwise be shown to the learner as prose. */
export function mistypedDirectives(text: string, directives: readonly string[]): ScriptProblem[] {
  let isInBlock = false;
  return text.split("\n").flatMap((written, at) => {
    if (written.startsWith("```")) isInBlock = !isInBlock;
    const [, word] = (!isInBlock && /^([a-z]+(?:-[a-z]+)?): /.exec(written)) || [];
    if (word === undefined || directives.includes(word)) return [];
    const meant = directives.find((name) => isSlip(word, name));
    if (meant === undefined) return [];
    return { line: at + 1, message: `kata knows no line "${word}:". Did you mean "${meant}:"?` };
  });
}

/** Whether a word is a typo of a name: one edit away, or an anagram. */
function isSlip(word: string, name: string): boolean {
  const letters = (it: string): string => it.split("").toSorted().join("");
  return (name.length > 3 && distance(word, name) === 1) || letters(word) === letters(name);
}
