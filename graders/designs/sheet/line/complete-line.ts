import { attributeOf } from "../../task/further-attributes.ts";
import { findName, includesName, normalizeName } from "../../text/names.ts";
import { wordsOf } from "../../text/words.ts";
import { isAccess } from "../reader/verb-table.ts";
import { isLogic } from "../edit/box-roles.ts";
import { readBoard } from "../edit/read-board.ts";
import { findPhrases, NEGATION, stemsOf } from "../phrases/find-phrases.ts";
import { type Phrase, PHRASES, phrasesFavoring, SLOT } from "../phrases/phrase-table.ts";
import { applyLine } from "./apply-line.ts";
import { columnsOf, slotNames } from "./own-names.ts";
import { targetsOf } from "./place-step.ts";
import { ARROW, readLine, tidyLine, type TypedLine, withoutReasons } from "./read-line.ts";
import { dataAt, verbFor } from "./read-operation.ts";
import { lineOf, type LinePlace, PLACEHOLDER, printLine } from "./step-line.ts";
import { TIMING } from "../phrases/timing-phrases.ts";

interface Completion {
  readonly label: string;
  /** The technique's name, or where a name comes from. */
  readonly detail?: string | undefined;
  /** The whole line with this completion. */
  readonly line: string;
  /** The stems of the typed words that call for this completion. */
  readonly terms?: readonly string[];
  readonly isAmbiguous?: boolean;
}

const MAX_COMPLETIONS = 8;
const AMOUNTS: Readonly<Record<string, readonly string[]>> = {
  duration: ["100ms", "1s", "10s", "1m", "1h"],
  number: ["2", "3", "10"],
  percent: ["10%", "50%"],
  name: [],
};

/** The ways to go on with a line: phrases for its unknown words, and the user's own names. */
export function completeLine(written: string, place: LinePlace): Completion[] {
  const typed = withoutReasons(tidyLine(written));
  if (typed === "") return [];
  const [, slot = ""] = PLACEHOLDER.exec(typed) ?? [];
  const amounts = AMOUNTS[slot]?.map((label) => ({
    label,
    line: typed.replace(PLACEHOLDER, label),
  }));
  const line = readLine(typed, place);
  const found: Completion[] =
    amounts ??
    (slot
      ? namesFor(typed.replace(PLACEHOLDER, "_"), place)
      : [
          ...columnsFor(typed, line, place),
          ...boxesFor(typed, line, place),
          ...phrasesFor(typed, line, place),
          ...operationsFor(typed, place),
          ...namesFor(typed, place),
        ].slice(0, MAX_COMPLETIONS));
  if (!slot && !found.some((it) => it.terms?.length))
    found.push(
      ...askedPhrases(typed, line, place).filter((it) =>
        found.every(({ label }) => label !== it.label),
      ),
    );
  const distinct = found.filter((it) => found.find(({ label }) => label === it.label) === it);
  return distinct.map((it) => ({ ...it, line: inStandardForm(it.line, place) }));
}

/** Every phrase for the attribute in question. Alphabetical, so that the order gives no answer away. */
function askedPhrases(
  typed: string,
  { unread: [unread] }: TypedLine,
  { asked }: LinePlace,
): Completion[] {
  if (!unread?.words.includes(" ")) return [];
  return PHRASES.filter(
    ({ pairs, verbs }) => pairs[0]?.[0] === asked && verbs.includes(unread.part.verb),
  )
    .map(({ text, technique }) => {
      const label = text.replace(SLOT, "<$1>");
      return { label, detail: technique, line: replaceUnread(typed, unread.words, label) };
    })
    .toSorted((a, b) => a.label.localeCompare(b.label));
}

/** A line with its operation, and without the phrases that later ones replace. An unfinished line stays as typed. */
function inStandardForm(typed: string, place: LinePlace): string {
  const line = readLine(typed, place);
  return line.unread.length > 0 || (line.from ?? line.to ?? line.comment) !== undefined
    ? typed
    : printLine(line);
}

/** Replaces unknown words, which always end a clause. The same letters may also be inside a phrase. */
export function replaceUnread(text: string, words: string, replacement: string): string {
  const pieces = text.split(/(?=[,;[+])/);
  const at = pieces.findLastIndex((it) => ` ${it.trimEnd()}`.endsWith(` ${words}`));
  if (at < 0) return replaceLast(text, words, replacement);
  return pieces.with(at, replaceLast(pieces[at] ?? "", words, replacement)).join("");
}

function replaceLast(text: string, old: string, replacement: string): string {
  const at = text.lastIndexOf(old);
  return at < 0 ? text : text.slice(0, at) + replacement + text.slice(at + old.length);
}

function continues(name: string, begun: string): boolean {
  return ` ${name}`.toLowerCase().includes(` ${begun.toLowerCase()}`);
}

/** The user's columns, once the line has reached a phrase's column, as in "only if sta". */
function columnsFor(
  typed: string,
  { unread: [unread] }: TypedLine,
  place: LinePlace,
): Completion[] {
  if (unread === undefined) return [];
  const { words, part } = unread;
  const found: Completion[] = [];
  for (const { text, verbs } of PHRASES) {
    const [lead = "", tail] = text.split(" {column}");
    if (tail === undefined || !verbs.includes(part.verb) || !words.startsWith(lead)) continue;
    for (const { label: column, detail } of slotNames(part, place, false)) {
      const label = `${lead} ${column}${tail}`;
      if (label.startsWith(words))
        found.push({ label, detail, line: replaceUnread(typed, words, label) });
    }
  }
  return found;
}

function boxesFor(typed: string, line: TypedLine, place: LinePlace): Completion[] {
  const { boxes } = readBoard(place.text);
  const [head = ""] = ARROW.exec(typed) ?? [];
  const label = typed.slice(head.length);
  const named = (begun: string, write: (name: string) => string): Completion[] =>
    boxes
      .filter(({ name }) => continues(name, begun))
      .map(({ name, kind }) => ({ label: name, detail: kind, line: write(name) }));
  const isBegun = (name = ""): boolean => boxes.every((box) => box.name !== name);
  if (line.from !== undefined && isBegun(line.from))
    return named(line.from, (name) => `${name} -> ${line.to ? `${line.to}: ${label}` : ""}`);
  if (head !== "" && isBegun(line.to))
    return named(line.to ?? "", (name) => `${line.from ?? ""} -> ${name}: ${label}`);
  const [note] = applyLine(typed, place).notes;
  if (note?.rule === "no-target")
    return targetsOf(line, place).map(({ name }) => ({
      label: `→ ${name}`,
      line: `-> ${name}: ${label}`,
    }));
  if (note?.rule === "no-caller")
    return boxes.filter(isLogic).map(({ name }) => ({
      label: `${name} → ${note.params.name}`,
      line: `${name} -> ${note.params.name}: ${label}`,
    }));
  const [, lead, begun = ""] = /^(call|.* (?:in|to|from)) (.+)$/.exec(typed) ?? [];
  if (line.unread.length === 0) return [];
  return lead ? named(begun, (name) => `${lead} ${name}`) : named(typed, (name) => `${name} -> `);
}

/** The operations that start like the line's last part. */
function operationsFor(typed: string, place: LinePlace): Completion[] {
  const begun = typed.replace(ARROW, "").split("+").at(-1)?.trim() ?? "";
  const [first = ""] = begun.split(" ");
  if (begun === "") return [];
  const { work, providers } = place.subject.task;
  const verbs = isAccess(verbFor(first)) ? [first] : ["write", "read", "delete"];
  const operations = [
    ...verbs.flatMap((verb) => dataAt(place).map((data) => `${verb} ${data}`)),
    ..."send deliver relay call hold push reply".split(" "),
    ...Object.keys(work).map((name) => `work ${name}`),
    ...Object.keys({ ...providers, other: "" }).map((name) => `call ${name}`),
  ];
  if (begun !== "call" && operations.includes(begun)) return [];
  return operations
    .filter((it) => it !== begun && it.startsWith(begun))
    .map((label) => ({ label, line: replaceLast(typed, begun, label) }));
}

/** The phrases for the first unknown words of a line, best first. */
export function phrasesFor(typed: string, line: TypedLine, place: LinePlace): Completion[] {
  const [unread] = line.unread;
  if (unread === undefined) return [];
  const { words, part } = unread;
  const verb = part.verb === "reply" || (part.verb === "" && line.to) ? "call" : part.verb;
  if (verb === "") return [];
  // In SQL, the columns before WHERE are written and not compared. The "id" in "request id" is not the column `id`.
  const condition = words
    .replace(/.* where |\bas .*key\b/i, "")
    .replace(/(?<!\b(?:on|by))[ _]id\b/gi, "id");
  const names = slotNames(part, place, true)
    .map(({ label }) => label)
    .filter(
      (name) => includesName(condition, name) || includesName(condition, normalizeName(name)),
    );
  if (names.length === 0) names.push(...(words.match(/\b[a-z]+(?:_|(?=[A-Z]))\w+\b(?!\()/g) ?? []));
  if (
    names.length === 0 &&
    /\b(?:still|is|are|from) (?:available|free|pending|open|held|active|requested)/.test(words)
  )
    names.push(...columnsOf(place.text, part.data).filter((it) => /^stat(?:us|e)$/.test(it)));
  // A condition may name a column that the table does not have yet.
  if (names.length === 0) names.push(...(words.match(/(?<=\bif (?:the )?)stat(?:us|e)\b/) ?? []));
  // Nobody routes among a provider's machines, so a key there is an idempotency key.
  const isToProvider = targetsOf(line, place)[0]?.kind === "external";
  const known = phrasesFavoring(isToProvider ? "key" : place.asked);
  const phrases = findPhrases(words, { verb, data: "" }, names, [
    ...(words.startsWith("[") ? [] : [...known, ...TIMING]),
    ...answersAt(place, verb).filter(
      ({ text }) => words.startsWith("[") || !text.startsWith("[runs"),
    ),
  ]);
  const found = phrases.map(({ clause, technique, terms, isAmbiguous }) => ({
    ...(clause.startsWith("[")
      ? { label: technique ?? clause }
      : { label: clause, detail: technique, terms, isAmbiguous }),
    line: replaceUnread(typed, words, clause),
  }));
  if (words.search(NEGATION) >= 0) return found;
  const rest = replaceUnread(typed, words, "");
  const others = [...new Set([...dataAt(place), "outbox"])].filter(
    (data) =>
      verb === "write" &&
      (` ${words} `.toLowerCase().includes(` ${data} `) ||
        includesName(words, `with the ${data}`)) &&
      (/outbox|transaction|txn|atomic|together/i.test(words) || words.startsWith(`and ${data}`)) &&
      line.parts.every((it) => it.data !== data),
  );
  const joins = others.map((data) => ({
    label: `+ write ${data}`,
    detail: data === "outbox" ? "transactional outbox" : "same transaction",
    line: `${rest} + write ${data}`,
    terms: stemsOf(`${data} same transaction transactional txn`),
  }));
  // A command such as GEOSEARCH or EVICT only says which operation the step is.
  const said =
    (verb === "send" || verb === "relay") &&
    /outbox|cdc|debezium|change (?:data|stream)|binlog|\bwal\b/i.test(words)
      ? "relay"
      : verbFor(wordsOf(words)[0] ?? "");
  if (
    said === undefined ||
    isAccess(said) !== isAccess(verb) ||
    (phrases[0]?.hasTerm && said !== "relay")
  )
    return [...joins, ...found];
  const parts = line.parts.map((it) =>
    it.verb === part.verb && it.data === part.data ? { ...it, verb: said } : it,
  );
  return [
    ...joins,
    {
      label: `${said} ${part.data}`.trim(),
      detail: said === "relay" ? "from the store, by outbox or CDC" : undefined,
      line: printLine({ ...line, parts }),
      terms:
        said === "relay" ? stemsOf("transactional outbox CDC Debezium change data capture") : [],
    },
    ...found,
  ];
}

/** The attributes without a phrase, such as the answers to a design problem's own questions. */
function answersAt({ subject: { task } }: LinePlace, verb: string): Phrase[] {
  return ["runs", "filledBy", "input", ...Object.keys(task.questions)].flatMap((name) =>
    Object.entries(attributeOf(task, name)?.choices ?? {}).map(([value, technique]) => ({
      text: `[${name}=${value}]`,
      pairs: [[name, value] as const],
      verbs: [verb],
      technique,
      terms: [name],
    })),
  );
}

/** The names for a slot that is empty (`_`) or has an unknown name. */
function namesFor(typed: string, place: LinePlace): Completion[] {
  for (const { name, words, pairs, part } of readLine(typed, place).names.toReversed()) {
    const { guard, key, param } = Object.fromEntries(pairs);
    const own = slotNames(part, place, guard === undefined);
    const isKnown = own.some(({ label }) => findName([label], name));
    if (isKnown || (name !== "_" && printLine(lineOf(place)).includes(words))) continue;
    const lineWith = (other: string): string =>
      replaceLast(typed, words, words.replace(/\S+(?=(?: is unchanged)?$)/, other));
    const found = own
      .filter(({ label }) => name === "_" || continues(label, name))
      .map((it) => ({ ...it, line: lineWith(it.label) }));
    const kind =
      (guard ?? key) && isAccess(part.verb) ? "column" : (key ?? param) ? "API parameter" : "name";
    return name === "_" ? [...found, { label: `+ New ${kind}`, line: lineWith("<name>") }] : found;
  }
  return [];
}
