import type { Component, Flow, System } from "../../../designs/task/system.ts";
import { meaningfulWords } from "../../../designs/text/filler-words.ts";
import { roughSingular } from "../frozen-names.ts";
import { type BoxRole, roleIn } from "./box-role.ts";

/** Words that could appear in any system's diagram. */
const GENERIC_WORDS: ReadonlySet<string> = new Set(
  "api app cluster data edge external index load object open pool provider read server service system user worker write".split(
    " ",
  ),
);
/** Roles whose names are just as generic, including products such as Kafka and Redis. */
const INFRASTRUCTURE: ReadonlySet<BoxRole> = new Set([
  "cache",
  "cdn",
  "db",
  "dns",
  "gateway",
  "lb",
  "objectStore",
  "queue",
]);
const MIN_STEM_LENGTH = 5;

/**
 * The keywords that tie a box or an arrow to a flow: the labels of its components other than the
 * client, their synonyms among the entities, and any that the definition adds.
 */
export function flowWords(
  { words }: Flow,
  components: readonly Component[],
  entities: System["entities"],
): string[] {
  const labelWords = components
    .filter(({ role }) => role !== "client")
    .flatMap(({ label }) => wordsOf(label))
    .filter(isSpecific);
  const synonyms = entities
    .map(({ id, synonyms: others }) =>
      [id, ...others]
        .map(wordsOf)
        .filter((it) => it.length === 1)
        .flat(),
    )
    .filter((names) => names.some((name) => labelWords.includes(name)))
    .flat();
  return [...new Set([...labelWords, ...words.flatMap(wordsOf), ...synonyms.filter(isSpecific)])];
}

function isSpecific(word: string): boolean {
  return !GENERIC_WORDS.has(word) && !INFRASTRUCTURE.has(roleIn(word));
}

/** Whether a label has one of the words, or a longer form of it: "shortener" for "shorten". */
export function hasFlowWord(label: string, words: readonly string[]): boolean {
  const written = wordsOf(label);
  return written.some((it) =>
    words.some(
      (word) =>
        it === word || (word.length >= MIN_STEM_LENGTH && it.startsWith(word.replace(/e$/, ""))),
    ),
  );
}

function wordsOf(text: string): string[] {
  return meaningfulWords(text.replaceAll("_", " ").replace(/fan[ -]out/gi, "fanout")).map(
    roughSingular,
  );
}
