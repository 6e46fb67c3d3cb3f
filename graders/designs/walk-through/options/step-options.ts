import { TECHNIQUES } from "../../review/challenges/technique-table.ts";
import { applyLine } from "../../sheet/line/apply-line.ts";
import { completeLine, inStandardForm } from "../../sheet/line/complete-line.ts";
import { ARROW } from "../../sheet/line/find-ends.ts";
import { slotNames } from "../../sheet/line/own-names.ts";
import { boxNamed } from "../../sheet/line/place-step.ts";
import {
  dataAt,
  lineOf,
  type LinePlace,
  PLACEHOLDER,
  printLine,
} from "../../sheet/line/step-line.ts";
import { TIMING } from "../../sheet/phrases/timing-phrases.ts";
import { clausesOf, findPhrases } from "../../sheet/phrases/find-phrases.ts";
import { type Phrase, PHRASES, SLOT } from "../../sheet/phrases/phrase-table.ts";
import { attributeOf } from "../../task/further-attributes.ts";
import { meaningfulWords } from "../../text/filler-words.ts";
import { includesName } from "../../text/names.ts";
import { rankOptions, type StepOption } from "./rank-options.ts";
import { reroutesAt } from "./reroutes.ts";

/** By attribute or pair, the meanings that neither a question's choices nor a technique give. */
const MEANINGS: Readonly<Record<string, string>> = {
  async: "The caller starts this step, and does not wait for its result",
  replied: "The user gets the response first, and this step runs later",
  miss: "Runs only if the step before found nothing",
  parallel: "Runs at the same time as the step before",
  every: "Runs on a timer",
  branch: "Runs for only some requests",
  browser: "The browser remembers the response until it expires",
  "browser=0s": "The browser does not keep the response, and asks the server every time",
  "browser=forever": "The browser asks only once",
  "guard=unique": "The database refuses a duplicate of a row that already exists",
  "readers=bulk": "One query or join fetches many rows. The store still reads each row",
};

/** Skipping the fan-out is half of a change, so the whole change is offered instead. */
const SKIPS_LARGEST = ["except", "largest"] as const;

/** Everything that a step can do, closest to the typed words first. Undefined if kata has understood those words. */
export function stepOptions(typed: string, place: LinePlace): StepOption[] | undefined {
  const { result, ignored, offers } = applyLine(typed, place);
  const unread = meaningfulWords(ignored.join(" "));
  const isUnclear = result === undefined || unread.length > 0;
  const isHalf =
    result !== undefined && states(result, SKIPS_LARGEST) && !states(place, SKIPS_LARGEST);
  if (!(isUnclear || isHalf) || PLACEHOLDER.test(typed) || ARROW.test(typed)) return undefined;
  const words = typed.replace(printLine(lineOf(place)), "");
  // The name of the step's own data says nothing about the change.
  const idea = words
    .split(" ")
    .filter((it) => !includesName(it, lineOf(place).parts[0]?.data || "step"))
    .join(" ");
  const ranked = rankOptions(idea, [...reroutesAt(place), ...phraseOptions(words, place)]);
  // A single word may be left out, if the reading is also the closest option.
  const closest = unread.length < 2 && !isHalf && ranked[0]?.pair;
  if (result && closest && states(result, closest) && !states(place, closest)) return undefined;
  const begun = completeLine(typed, place).filter(({ line }) => line.startsWith(typed));
  const isNew = ({ label }: StepOption): boolean => ranked.every((it) => it.label !== label);
  const readings = offers.filter((it) => begun.every(({ line }) => line !== it.line));
  // The closest idea may be a larger change than any reading of the words, so it stays in view.
  return [...begun.filter(isNew), ...ranked.toSpliced(1, 0, ...readings.filter(isNew))];
}

function states(place: LinePlace, [name, value]: Phrase["pairs"][number]): boolean {
  const { parts, timing } = lineOf(place);
  return [timing, ...parts.map((it) => it.attributes)].some((it) =>
    it.get(name)?.startsWith(value.replace(SLOT, "")),
  );
}

function phraseOptions(words: string, place: LinePlace): StepOption[] {
  const { at, text, subject, asked } = place;
  const part = lineOf(place).parts[place.part ?? 0];
  if (part === undefined || typeof at === "number")
    return dataAt(place)
      .flatMap((data) => [`read ${data}`, `write ${data}`])
      .map((line) => ({ label: line, line }));
  const old = printLine(lineOf(place));
  const verb = at.isReply ? "call" : part.verb;
  const isInsert = verb === "write" && /^\s*insert\b/i.test(words);
  const hasClient = [at.from, at.to].some((it) => boxNamed(text, it)?.kind === "client");
  const columns = slotNames(part, place, true)
    .map(({ label }) => label)
    .filter((it) => includesName(words, it));
  const answers = Object.entries(subject.task.questions).flatMap(([name, question]) =>
    (question.at ? question.options : []).map(({ id, text: label }) => ({
      label,
      keywords: name,
      line: inStandardForm(`[${name}=${id}]`, place),
    })),
  );
  const options: StepOption[] = [];
  for (const phrase of [...PHRASES, ...TIMING]) {
    const [name = ""] = phrase.pairs[0] ?? [];
    if (phrase.pairs[0]?.join() === SKIPS_LARGEST.join()) continue;
    if (!phrase.verbs.includes(verb) || (name === "browser" ? !hasClient : at.isReply)) continue;
    const [label = ""] = clausesOf(phrase, words, columns, []);
    const hasBlank = PLACEHOLDER.test(label);
    const [found] = findPhrases(words, { verb, data: "" }, columns, [phrase]);
    options.push({
      label,
      pair: phrase.pairs[0],
      detail: meaningOf(phrase, place),
      keywords: [phrase.technique, ...phrase.terms].join(" "),
      // A phrase that needs a column is rarely meant by words that name none.
      bonus:
        (found?.terms.length ?? 0) +
        2 * Number(name === asked) -
        5 * Number(label.includes("<column>")),
      line: hasBlank ? label : inStandardForm(isInsert ? `as an insert, ${label}` : label, place),
    });
  }
  return [...answers, ...options].filter(({ line }) => line !== old);
}

function meaningOf({ pairs, technique = "" }: Phrase, { subject }: LinePlace): string {
  const [name = "", value = ""] = pairs[0] ?? [];
  const own = MEANINGS[`${name}=${value}`] ?? MEANINGS[name];
  if (own !== undefined) return `${own}.`;
  const { ask, choices } = attributeOf(subject.task, name) ?? {};
  const choice = choices?.[value]?.concat(".");
  const known = TECHNIQUES.find(({ terms }) => terms.includes(technique));
  // These choices make sense without their question.
  const standsAlone = choice && ["mode", "guard", "key", "id", "state", "fail"].includes(name);
  return (standsAlone ? [choice, known?.meaning] : known ? [known.meaning] : [ask, choice]).join(
    " ",
  );
}
