import { findName } from "../../text/names.ts";
import { isLogic } from "../edit/box-roles.ts";
import { readBoard } from "../edit/read-board.ts";
import { PHRASES, SLOT } from "../phrases/phrase-table.ts";
import { isAccess, verbOf } from "../reader/verb-table.ts";
import { applyLine } from "./apply-line.ts";
import { ARROW } from "./find-ends.ts";
import { namesIn } from "./new-names.ts";
import { slotNames } from "./own-names.ts";
import { readLine, tidyLine } from "./read-line.ts";
import { type Completion, phrasesFor, replaceLast, type Unread, unreadIn } from "./search-line.ts";
import { dataAt, lineOf, type LinePlace, PLACEHOLDER, printLine } from "./step-line.ts";

const MAX_COMPLETIONS = 8;
const AMOUNTS: Readonly<Record<string, readonly string[]>> = {
  duration: ["100ms", "1s", "10s", "1m", "1h"],
  number: ["2", "3", "10"],
  percent: ["10%", "50%"],
  name: [],
};

/** Stands in for a name that is yet to be typed, so that the rest of the line can be read. */
const ANY_NAME = "x_x";

/** The ways to go on with a line: its possible readings, phrases for its unread words, and the user's own names. */
export function completeLine(written: string, place: LinePlace): Completion[] {
  const typed = tidyLine(written);
  if (typed === "") return [];
  const [, slot] = PLACEHOLDER.exec(typed) ?? [];
  if (slot !== undefined)
    return (
      AMOUNTS[slot]?.map((label) => ({ label, line: typed.replace(PLACEHOLDER, label) })) ??
      namesFor(typed.replace(PLACEHOLDER, ANY_NAME), place)
    );
  const unread = unreadIn(typed, place);
  const { notes, offers } = applyLine(typed, place);
  const phrases = phrasesFor(typed, unread, place);
  const searched = [...phrases, ...operationsFor(typed, place), ...namesFor(typed, place)];
  const isOffered = ({ label }: Completion): boolean =>
    offers.some((it) => it.label.endsWith(` ${label}`));
  const found: Completion[] = [
    ...columnsFor(typed, unread, place),
    ...boxesFor(typed, notes[0]?.rule === "no-caller" ? notes[0].params.name : undefined, place),
    ...offers,
    ...searched.filter((it) => !isOffered(it)).slice(0, MAX_COMPLETIONS),
    ...(phrases.some(({ terms }) => terms?.length) ? [] : askedPhrases(typed, unread, place)),
  ].map((it) => (offers.includes(it) ? it : { ...it, line: inStandardForm(it.line, place) }));
  const stepOf = ({ line }: Completion): string => line.replace(/ \/\/ [^;]*/, "");
  return found.filter(
    (it) =>
      it.line !== typed &&
      found.find((other) => other.label === it.label || stepOf(other) === stepOf(it)) === it,
  );
}

/** Every phrase for the attribute in question. Alphabetical, so that the order gives no answer away. */
function askedPhrases(
  typed: string,
  unread: Unread | undefined,
  { asked }: LinePlace,
): Completion[] {
  if (!unread?.words.includes(" ")) return [];
  return PHRASES.filter(
    ({ pairs, verbs }) => pairs[0]?.[0] === asked && verbs.includes(unread.part.verb),
  )
    .map(({ text, technique }) => {
      const label = text.replace(SLOT, "<$1>");
      return { label, detail: technique, line: replaceLast(typed, unread.words, label) };
    })
    .toSorted((a, b) => a.label.localeCompare(b.label));
}

/** A line with its operation, and without the phrases that later ones replace. An unfinished line stays as typed. */
export function inStandardForm(typed: string, place: LinePlace): string {
  if (PLACEHOLDER.test(typed) || ARROW.test(typed) || typeof place.at === "number") return typed;
  const line = readLine(typed, place);
  const isPlain =
    "doubts" in line &&
    line.doubts.length + line.ignored.length === 0 &&
    (line.from ?? line.comment) === undefined &&
    line.to.name === place.at.to;
  return isPlain ? printLine(line) : typed;
}

function continues(name: string, begun: string): boolean {
  return ` ${name}`.toLowerCase().includes(` ${begun.toLowerCase()}`);
}

/** The user's columns, once the line has reached a phrase's column, as in "only if sta". */
function columnsFor(typed: string, unread: Unread | undefined, place: LinePlace): Completion[] {
  if (unread === undefined) return [];
  const { words, part } = unread;
  const found: Completion[] = [];
  for (const { text, verbs } of PHRASES) {
    const [lead = "", tail] = text.split(" {column}");
    if (tail === undefined || !verbs.includes(part.verb) || !words.startsWith(lead)) continue;
    for (const { label: column, detail } of slotNames(part, place, false)) {
      const label = `${lead} ${column}${tail}`;
      if (label.startsWith(words))
        found.push({ label, detail, line: replaceLast(typed, words, label) });
    }
  }
  return found;
}

/** The boxes whose name the line has begun, or that can call its target. */
function boxesFor(typed: string, uncalled: string | undefined, place: LinePlace): Completion[] {
  const { boxes } = readBoard(place.text);
  const [head = "", from = "", , to = ""] = ARROW.exec(typed) ?? [];
  const label = typed.slice(head.length);
  const named = (begun: string, write: (name: string) => string): Completion[] =>
    boxes
      .filter(({ name }) => continues(name, begun))
      .map(({ name, kind }) => ({ label: name, detail: kind, line: write(name) }));
  const isBegun = (name: string): boolean => boxes.every((box) => box.name !== name);
  if (from !== "" && isBegun(from))
    return named(from, (name) => `${name} -> ${to && `${to}: ${label}`}`);
  if (head !== "" && isBegun(to)) return named(to, (name) => `${from} -> ${name}: ${label}`);
  if (uncalled !== undefined)
    return boxes.filter(isLogic).map(({ name }) => ({
      label: `${name} → ${uncalled}`,
      line: `${name} -> ${uncalled}: ${label}`,
    }));
  const [, lead, begun = ""] = /^(call|.* (?:in|to|from)) (.+)$/.exec(typed) ?? [];
  return lead ? named(begun, (name) => `${lead} ${name}`) : named(typed, (name) => `${name} -> `);
}

/** The operations that start like the line's last part. */
function operationsFor(typed: string, place: LinePlace): Completion[] {
  const begun = typed.replace(ARROW, "").split("+").at(-1)?.trim() ?? "";
  const [first = ""] = begun.split(" ");
  if (begun === "") return [];
  const { work, providers } = place.subject.task;
  const verbs = isAccess(verbOf({ text: first })?.means) ? [first] : ["write", "read", "delete"];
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

/** The names for a slot that is empty or has an unknown name. */
function namesFor(typed: string, place: LinePlace): Completion[] {
  const line = readLine(typed, place);
  if ("note" in line) return [];
  for (const { name, guard, key, part } of namesIn(line, lineOf(place)).toReversed()) {
    const own = slotNames(part, place, guard === undefined);
    if (own.some(({ label }) => findName([label], name))) continue;
    const isEmpty = name === ANY_NAME;
    const found = own
      .filter(({ label }) => isEmpty || continues(label, name))
      .map((it) => ({ ...it, line: replaceLast(typed, name, it.label) }));
    const isColumn = (guard ?? key) !== undefined && isAccess(part.verb);
    const kind = isColumn ? "column" : key === undefined ? "name" : "API parameter";
    const other = { label: `+ New ${kind}`, line: replaceLast(typed, name, "<name>") };
    return isEmpty ? [...found, other] : found;
  }
  return [];
}
