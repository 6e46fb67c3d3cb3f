import { durationSeconds } from "../../quantity/units.ts";
import { readColumnValues, storeColumnValues } from "../../task/column-values.ts";
import { dataName } from "../../text/data-name.ts";
import { findName, includesName } from "../../text/names.ts";
import { findPhrases } from "../phrases/find-phrases.ts";
import { type Phrase, PHRASES, SLOT } from "../phrases/phrase-table.ts";
import { TIMING } from "../phrases/timing-phrases.ts";
import { conditionValue } from "./brackets.ts";
import { type Change, type OfferedReading, applyChange } from "./change-reading.ts";
import { dataNamed } from "./find-data.ts";
import { isKeyName, isStatusName } from "./read-comparisons.ts";
import { readLabel } from "./read-label.ts";
import type { Doubt, ReadPart, Reading, Surroundings } from "./reading.ts";
import { type Token, tokenize } from "./tokenize.ts";
import { usualSurroundings } from "./usual-surroundings.ts";
import { isAccess, verbOf } from "./verb-table.ts";
import { CONTAINERS, FUNCTION_WORDS, MISSING, NEGATING } from "./word-lists.ts";

const MAX_PHRASES = 8;
const OFFERED_PHRASES = [...PHRASES, ...TIMING];
/** What to offer for a slot if the words have no amount. */
const USUAL_AMOUNTS: Readonly<Record<string, readonly string[]>> = {
  duration: ["1s", "1m", "1h"],
  number: ["3"],
  percent: ["10%"],
};
const MEANINGS: Readonly<Record<string, string>> = {
  "": "a plain call, which reads and writes no data",
  call: "calls the external provider that the problem names",
  "call other": "calls some other external service",
  "read other": "data that the problem does not list",
  "write other": "data that the problem does not list",
  "delete other": "data that the problem does not list",
  deliver: "takes a message from the queue",
  relay: "passes on committed changes: an outbox or a change stream",
  hold: "keeps the connection open",
};

/**
 * The possible readings for a label's first doubt, each as the label that says so exactly. Those that share words with
 * the label come first. None is ever applied without a pick.
 */
export function offerReadings(
  label: string,
  reading: Reading,
  around: Surroundings,
): OfferedReading[] {
  const [doubt] = reading.doubts;
  const part = reading.parts[doubt?.part ?? 0];
  if (doubt === undefined || part === undefined) return [];
  const offers = changesFor(doubt, part, around).map((it) =>
    applyChange(it, label, reading, around),
  );
  return offers.filter((it) => offers.find(({ answer }) => answer === it.answer) === it);
}

function changesFor(doubt: Doubt, part: ReadPart, around: Surroundings): Change[] {
  const comment: Change = { meaning: `“${doubt.words}” is only a comment` };
  switch (doubt.about) {
    case "operation":
    case "data":
      return operations(doubt, part, around);
    case "transaction":
      return [
        { meaning: "one transaction: both writes happen, or neither" },
        { isSplit: true, meaning: "separate writes" },
      ];
    case "condition":
      return conditions(doubt, part, around);
    case "words":
      return [
        ...furtherParts(doubt, part, around),
        ...phrases(doubt, part, around),
        ...statuses(doubt, part, around),
        ...noStep(doubt, part),
        comment,
      ];
  }
}

function operations({ words }: Doubt, { verb: stated }: ReadPart, around: Surroundings): Change[] {
  const changes: Change[] = [];
  const add = (verb: ReadPart["verb"], data: string): void =>
    void changes.push({
      operation: { verb, data },
      meaning: MEANINGS[`${verb} ${data}`.trim()] ?? "",
    });
  const verbs = stated === "" ? around.operations : [stated];
  for (const data of dataToOffer(words, around))
    for (const verb of verbs.filter(isAccess)) add(verb, data);
  for (const verb of verbs.filter((it) => !isAccess(it))) {
    if (verb === "work") for (const name of around.work) add(verb, name);
    else if (verb !== "call") add(verb, "");
    else
      for (const name of [...around.providers, "other"])
        add(
          verb,
          name === "provider" || (around.providers.length === 1 && name !== "other") ? "" : name,
        );
  }
  add("", "");
  return changes;
}

/** The data that the words name, then the target's data, the words' own nouns as new names, and all other data. */
function dataToOffer(words: string, around: Surroundings): string[] {
  const known = around.data.filter(({ isSynonym }) => isSynonym !== true);
  const tokens = tokenize(words);
  const isNoun = (token: Token): boolean =>
    token.kind === "word" &&
    token.depth === 0 &&
    verbOf(token) === undefined &&
    ![CONTAINERS, FUNCTION_WORDS, NEGATING].some((it) => it.has(token.stem));
  const prefixes = tokens
    .filter(({ kind }) => kind === "key")
    .map(({ text }) => text.replace(/:.*/, ""));
  const nouns = [...tokens.filter(isNoun).map(({ text }) => text), ...prefixes].map((it) =>
    dataName(it.toLowerCase()),
  );
  const names = [
    ...around.data.filter(({ name }) => includesName(words, name)).map(({ name }) => name),
    ...known
      .filter(({ name }) => nouns.some((noun) => includesName(name, noun)))
      .map(({ name }) => name),
    ...known
      .filter(({ columns }) => columns.some((it) => includesName(words, it)))
      .map(({ name }) => name),
    ...known.filter(({ isInTarget }) => isInTarget).map(({ name }) => name),
    ...known.map(({ name }) => name),
    ...nouns.slice(-2).toReversed(),
    "other",
  ];
  return names.filter((name, at) => findName(names.slice(0, at), name) === undefined);
}

function conditions(doubt: Doubt, part: ReadPart, around: Surroundings): Change[] {
  const own = conditionValue(doubt.words.replace(/^(?:only )?if /i, ""));
  const text = [part.attributes.get("if"), own].filter(Boolean).join(" and ");
  const changes = phrases(doubt, part, around).filter(
    ({ pairs = [] }) => new Map(pairs).get("guard") !== "state",
  );
  if (tokenize(doubt.words).some(({ stem }) => MISSING.has(stem)))
    changes.unshift({
      pairs: [["miss", "yes"]],
      meaning: "only if the cache did not have the data",
    });
  if (part.verb === "write" || part.verb === "delete") {
    changes.unshift(...equalities(doubt, part));
    const column = dataNamed(around, part.data)?.columns.find((it) => includesName(own, it));
    const guard = Object.entries({
      guard: "state",
      ...(column !== undefined && { column }),
      if: text,
    });
    changes.push(
      { pairs: guard, meaning: "the store checks it as part of the write" },
      {
        pairs: Object.entries({ guard: "check", if: text }),
        meaning: "the server checks it first, and then writes",
      },
    );
  }
  return [
    ...changes,
    { pairs: [["if", text]], meaning: "some other condition, which kata does not check" },
  ];
}

/** In "as long as state is free", the comparison may be a condition or a new value. */
function equalities({ words }: Doubt, { verb, attributes }: ReadPart): Change[] {
  for (const { start } of tokenize(words)) {
    const { parts, doubts } = readLabel(
      `write rows where ${words.slice(start)}`,
      usualSurroundings("write"),
    );
    const values = readColumnValues(parts[0]?.attributes.get("where"));
    if (values.length === 0 || doubts.length > 0) continue;
    const added = (name: string, meaning: string): Change => ({
      pairs: [[name, storeColumnValues([...readColumnValues(attributes.get(name)), ...values])]],
      meaning,
    });
    return [
      added("where", "a condition on the row"),
      ...(verb === "write" ? [added("set", "a new value")] : []),
    ];
  }
  return [];
}

/** The last of a write's doubted words as the row's new status, if it is in capitals or a past participle. */
function statuses(
  { words }: Doubt,
  { verb, data, attributes }: ReadPart,
  around: Surroundings,
): Change[] {
  const value = tokenize(words).at(-1)?.text ?? "";
  const looksLikeStatus =
    /^(?:\p{Lu}{3,}|\p{L}+ed)$/u.test(value) || /\bas \p{L}+$/u.test(words) || value === "sent";
  if (verb !== "write" || !looksLikeStatus) return [];
  const column = dataNamed(around, data)?.columns.find(isStatusName) ?? "status";
  const values = [...readColumnValues(attributes.get("set")), { column, value }];
  return [{ pairs: [["set", storeColumnValues(values)]], meaning: "the row's new status" }];
}

/** In "don't write the link", the negation may cancel the whole operation. */
function noStep({ words }: Doubt, { verb }: ReadPart): Change[] {
  const isNegated = ["not", "never", "skip"].includes(tokenize(words).at(-1)?.stem ?? "");
  return isNegated && verb !== ""
    ? [{ operation: { verb: "", data: "" }, meaning: MEANINGS[""] ?? "" }]
    : [];
}

/** A second verb or a second table may be a further operation, or the step's only one. */
function furtherParts({ words }: Doubt, part: ReadPart, around: Surroundings): Change[] {
  if (!isAccess(part.verb)) return [];
  const said = tokenize(words.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, " ")).map(
    (it) => verbOf(it)?.means,
  );
  const otherVerb = around.operations.find(
    (it) => isAccess(it) && it !== part.verb && said.includes(it),
  );
  const [, joined] = /^(?:(?:and|&) |(?=\w+s$))(\p{L}\w*)$/u.exec(words) ?? [];
  const names = [...around.data.map(({ name }) => name), "outbox"];
  const otherData = names.filter((name) => name !== part.data && includesName(words, name));
  if (otherData.length === 0 && otherVerb === undefined && joined !== undefined)
    otherData.push(joined);
  const changes: Change[] = [];
  for (const data of otherData.length > 0 || otherVerb === undefined ? otherData : [part.data]) {
    const operation = { verb: otherVerb ?? part.verb, data };
    changes.push({
      further: operation,
      meaning: operation.verb === "read" ? "both" : "both, in one transaction",
    });
    if (operation.verb !== "read")
      changes.push({ further: operation, isSplit: true, meaning: "both, as separate steps" });
    changes.push({ operation, meaning: "only this" });
  }
  if (part.verb === "delete")
    changes.push({
      operation: { verb: "write", data: part.data },
      meaning: "changes the row, and keeps it",
    });
  return changes;
}

/** The phrases that a search finds for the words, and those that can take the words' duration. */
function phrases(
  { words }: Doubt,
  { verb: stated, data }: ReadPart,
  around: Surroundings,
): Change[] {
  const verb = stated || (around.kind === "delivery" ? "deliver" : "call");
  const tokens = tokenize(words);
  if (tokens.every(({ stem }) => NEGATING.has(stem)) || /!=|<>/.test(words)) return [];
  const searched = tokens.map(({ text }) => text).join(" ");
  const columns = (dataNamed(around, data)?.columns ?? []).filter(
    (it) => !isKeyName(it) || /key|idempot|dedup/i.test(words),
  );
  const found = findPhrases(searched, { verb, data: "" }, columns, OFFERED_PHRASES);
  const clauses = found.flatMap(({ clause }) => withAmounts(clause, tokens));
  const isNegated = tokens.some(({ stem }) => NEGATING.has(stem));
  for (const { text } of tokens.filter((it) => it.kind === "duration" && !isNegated))
    for (const phrase of OFFERED_PHRASES.filter((it) => takesDuration(it, verb)))
      clauses.push(phrase.text.replace(SLOT, text));
  const changes: Change[] = [];
  for (const clause of new Set(clauses)) {
    const { parts, timing, doubts } = readLabel(
      `${verb} ${isAccess(verb) ? "rows" : ""} ${clause}`,
      usualSurroundings(verb),
    );
    const pairs = [...(parts[0]?.attributes ?? []), ...timing];
    const meaning = found.find((it) => it.clause === clause)?.technique ?? "";
    const amounts = pairs
      .map(([, value]) => value)
      .filter((it) => durationSeconds(it) !== undefined);
    const usesAmountTwice = new Set(amounts).size < amounts.length;
    const fitsReply =
      around.kind !== "client" || !around.isDotted || pairs.every(([name]) => name === "browser");
    if (doubts.length === 0 && pairs.length > 0 && !usesAmountTwice && fitsReply)
      changes.push({ pairs, meaning });
  }
  return changes.slice(0, MAX_PHRASES);
}

function takesDuration({ text, verbs }: Phrase, verb: string): boolean {
  return verbs.includes(verb) && text.includes("{duration}");
}

/** A clause with each amount that its empty slot may have. A number without a unit may be seconds or minutes. */
function withAmounts(clause: string, tokens: readonly Token[]): string[] {
  const [blank, slot = ""] = /<(\w+)>/.exec(clause) ?? [];
  if (blank === undefined) return [clause];
  const numbers = tokens.flatMap(({ kind, text }) =>
    kind === "number" || (kind === "duration" && durationSeconds(text) === undefined)
      ? [Number.parseFloat(text)]
      : [],
  );
  const own = slot === "duration" ? numbers.flatMap((it) => [`${it}s`, `${it}m`]) : [];
  const amounts = own.length > 0 ? own : (USUAL_AMOUNTS[slot] ?? []);
  return amounts.flatMap((amount) => withAmounts(clause.replace(blank, amount), tokens));
}
