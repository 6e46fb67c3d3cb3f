import type { Attributes } from "../../task/attributes.ts";
import { messageIn, type MessagePart, printMessage, withAttribute } from "./step-label.ts";
import { type Phrase, PHRASES, SLOT, WRITE_VERBS } from "../phrases/phrase-table.ts";
import { fitsSlot, OPERATION } from "../phrases/read-phrase.ts";

/** A phrase that states two attributes is preferred to two phrases. */
const SPECIFIC_FIRST = PHRASES.toSorted((a, b) => b.pairs.length - a.pairs.length);

/** What a step does: `update drivers only if status is unchanged`. */
export function stepPhrase(verb: string, data: string, attributes: Attributes): string {
  return printPhrases([{ words: `${verb} ${data}`.trim(), pairs: Object.entries(attributes) }]);
}

/** The label of a sheet's line in phrases, with one more attribute on one of its parts. */
export function phraseWith(line: string, part: number, attribute: string, value: string): string {
  return printPhrases(messageIn(withAttribute(line, part, attribute, value)).parts);
}

/** The field's name for what an attribute states, such as "conditional write". */
export function techniqueOf(attribute: string, value: string): string | undefined {
  const stated = new Map([[attribute, value]]);
  return PHRASES.find((phrase) => filled(phrase, stated) !== undefined)?.technique;
}

/** A label in phrases. If any attribute has no phrase, the whole label is in brackets. */
export function printPhrases(parts: readonly MessagePart[]): string {
  const texts = parts.map(printPart);
  return texts.includes(undefined) ? printMessage({ parts, comment: "" }) : texts.join(" + ");
}

function printPart({ words, pairs = [] }: MessagePart, at: number): string | undefined {
  if (pairs.length === 0) return words || undefined;
  const isOperation = OPERATION.test(words);
  if (!isOperation && at > 0) return undefined;
  const left = new Map(pairs);
  const [verb] = [...WRITE_VERBS].find(([, mode]) => mode === left.get("mode")) ?? [];
  const hasVerb = verb !== undefined && words.startsWith("write ") && left.size > 1;
  if (hasVerb) left.delete("mode");
  const clauses = takeClauses(left);
  if (left.size > 0) return undefined;
  if (!isOperation || words === "") return clauses.join(", ").replace(/^and /, "");
  return `${hasVerb ? words.replace("write", verb) : words} ${clauses.join(", ")}`;
}

/** The phrases that state these attributes. Only the attributes without a phrase stay in `left`. */
export function takeClauses(
  left: Map<string, string>,
  phrases: readonly Phrase[] = SPECIFIC_FIRST,
): string[] {
  const clauses: string[] = [];
  for (const phrase of phrases) {
    const clause = filled(phrase, left);
    if (clause === undefined) continue;
    clauses.push(clause);
    for (const [name] of phrase.pairs) left.delete(name);
  }
  return clauses;
}

/** The text of a phrase with its slot filled. Undefined unless all of its attributes are stated. */
function filled(phrase: Phrase, stated: ReadonlyMap<string, string>): string | undefined {
  let filler = "";
  for (const [name, template] of phrase.pairs) {
    const value = stated.get(name) ?? "";
    if (SLOT.test(template)) filler = value.slice(template.indexOf("{"));
    if (template.replace(SLOT, filler) !== value) return undefined;
  }
  return fitsSlot(phrase, filler) ? phrase.text.replace(SLOT, filler) : undefined;
}
