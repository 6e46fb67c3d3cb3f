import { dataName } from "../../text/data-name.ts";
import { isFiller } from "../../text/filler-words.ts";
import { findName } from "../../text/names.ts";
import { isAccess } from "../reader/verb-table.ts";
import { rowsIn } from "../edit/board-contents.ts";
import { readBoard } from "../edit/read-board.ts";
import { findPhrases } from "../phrases/find-phrases.ts";
import { leadingPhrase } from "../phrases/read-phrase.ts";
import { PHRASES, WRITE_VERBS } from "../phrases/phrase-table.ts";
import { lineOf, type LinePart, type LinePlace } from "./step-line.ts";
import { TIMING } from "../phrases/timing-phrases.ts";

/** Each operation, followed by other words for it. */
const VERBS = [
  "read select get fetch query lookup load scan search geosearch georadius zrange look find sweep poll",
  "write update insert upsert increment set put save store create append geoadd zadd mark record persist add flip cache release decrement",
  "delete del remove evict invalidate purge bust clear",
  "send publish enqueue produce emit",
  "deliver consume dequeue",
  "relay cdc debezium",
  "call request invoke ask charge refund tell",
  "hold websocket sse open",
  "push notify",
  "reply respond return",
  "work",
  "ack",
].map((row) => row.split(" "));
const PREPOSITION = /^(?:in|into|to|from|at|on|the|\*)$/i;

export function verbFor(word: string): string | undefined {
  return VERBS.find((words) => words.includes(word.toLowerCase()))?.[0];
}

/** The names of all data on the board. */
export function dataAt({ text, dialect }: LinePlace): string[] {
  const board = readBoard(text);
  return [...new Set(board.boxes.flatMap(({ name }) => rowsIn(board, name, dialect)))];
}

/** The operation that starts a text, such as `update trips in Postgres`, and the text after it. */
export function readOperation(
  typed: string,
  place: LinePlace,
): { part: LinePart; box?: string | undefined; rest: string } | undefined {
  const old = lineOf(place).parts;
  const free = old.find(({ verb, data }) => verb === "" && data !== "" && typed.startsWith(data));
  if (free)
    return { part: { ...free, attributes: new Map() }, rest: typed.slice(free.data.length) };
  const [first = "", ...words] = typed.split(/ |(?=,)/);
  const verb = verbFor(first);
  if (verb === undefined) return undefined;
  const boxes = readBoard(place.text)
    .boxes.filter(({ kind }) => !isAccess(verb) || (kind !== "client" && kind !== "external"))
    .map(({ name }) => name);
  const takeName = (names: readonly string[]): string | undefined => {
    const start = Math.max(
      0,
      words.findIndex((word) => !PREPOSITION.test(word)),
    );
    // In "drivers lock", `drivers` wins over `driver_locks`. Of two boxes, the longer name wins.
    const isOneWord = names !== boxes && names.includes(words[start] ?? "");
    for (let end = isOneWord ? start + 1 : words.length; end > start; end -= 1) {
      const name =
        words[end - 1] === "," ? undefined : findName(names, words.slice(start, end).join(" "));
      if (name === undefined) continue;
      words.splice(0, end);
      return name;
    }
    return undefined;
  };
  const { work, providers } = place.subject.task;
  const known = isAccess(verb)
    ? dataAt(place)
    : [...Object.keys({ ...work, ...providers }), "other"];
  let data = takeName([...old.map((it) => it.data).filter(Boolean), ...known]);
  let box = isAccess(verb) ? undefined : takeName(boxes);
  const [next = ""] = words;
  const mode = WRITE_VERBS.get(first.toLowerCase());
  // In "SET NX" and "ack after commit", the first word belongs to a term for the step as it is.
  const hasTerm = (text: string): boolean =>
    old.some((it) => findPhrases(text, it, []).some((found) => found.hasTerm));
  const isOtherKind = old.every((it) => it.verb !== verb && !(isAccess(it.verb) && isAccess(verb)));
  const isExact = leadingPhrase(typed.slice(first.length), [...PHRASES, ...TIMING]) !== undefined;
  if (verb === "hold" && isAccess(old[0]?.verb) && box === undefined && hasTerm(typed))
    return undefined;
  if (isOtherKind && !isExact && (data ?? box) === undefined && hasTerm(typed)) return undefined;
  const isName =
    next !== "" &&
    next === dataName(next) &&
    !isFiller(next.toLowerCase(), "prose") &&
    !/^(?:only|without|not?)$/i.test(next);
  if (data === undefined && isAccess(verb)) {
    if (!isName || (first !== verb && hasTerm(mode ? next : `${first} ${next}`))) return undefined;
    data = words.shift();
  } else if (data === undefined && verb !== "call" && isName && words[1] === "to")
    data = words.shift();
  box ??= takeName(boxes);

  const attributes = new Map(mode === undefined ? [] : [["mode", mode]]);
  return {
    part: { verb, data: data ?? "", attributes },
    box,
    rest: words.join(" ").replaceAll(" ,", ","),
  };
}
