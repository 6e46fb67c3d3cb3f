import { allMentions } from "../../../designs/task/find-concept.ts";
import { splitWords } from "../../../designs/text/words.ts";

/** Words that any question might contain, whatever it is about. */
const FILLER: ReadonlySet<string> = new Set(
  `a able about all allow also an and any app are as assume at average avg be by can could design
  do doe each every expect feature for from get handle has have how i if in include is it level
  may me must need number of ok on one or our out over per please required requirement roughly scope
  service should so support system talking target tell that the their there they this to total
  typical us want we what when which who will with would you your`.split(/\s+/),
);

/** Each word maps to the first word on its line. */
const SYNONYMS: ReadonlyMap<string, string> = new Map(
  [
    "much traffic",
    "size big large",
    "largest biggest busiest hottest longest celebrity viral maximum max",
    "long length duration",
    "share percent percentage fraction portion proportion ratio",
    "interval often frequency frequently",
    "keep kept retain retention store stored",
    "day daily",
    "month monthly",
    "second sec qps rps tps",
    "user people person customer rider viewer",
    "link url",
    "media image photo picture",
    "video title movie film",
    "new create created",
    "latency fast quick quickly",
    "available availability uptime sla",
  ].flatMap((line) => {
    const words = line.split(" ");
    return words.map((word): [string, string] => [word, words[0] ?? word]);
  }),
);

/** A word's stem, the same for "posts", "posted" and "posting"; undefined for filler. */
function topicOf(singular: string): string | undefined {
  const word = SYNONYMS.get(singular) ?? singular;
  const stem = word.length > 4 ? word.replace(/(?:ing|ed|e)$/, "") : word;
  return FILLER.has(word) || FILLER.has(stem) ? undefined : stem;
}

/** The stems of a text's words, without filler. */
export function topicWords(text: string): Set<string> {
  return new Set(splitWords(text).flatMap(({ one }) => topicOf(one) ?? []));
}

/** The words of a text that match any of the terms; "" if there are none. */
export function mentioned(text: string, terms: readonly string[]): string {
  // Otherwise "DMs" would be split like a name in camel case, and mention "ms".
  const words = splitWords(text.replace(/\b[A-Z]{2,}s\b/g, (it) => it.toLowerCase()));
  return allMentions({ text, line: 1, words }, terms)
    .flatMap(({ from, to }) => words.slice(from, to).map((word) => word.text))
    .join(" ");
}
