import { parseOperations } from "../../../designs/sheet/api/parse-operations.ts";
import type { WrittenOperation } from "../../../designs/sheet/api/written-operation.ts";
import { API_NOTE } from "../../../designs/sheet/api/api-note.ts";
import type { SheetEntry } from "../sheet-entries.ts";
import { blocksFrom, hasOpenBracket, untilSentenceEnds, withoutConnective } from "./passages.ts";

/* Cuts operations out of a message. The sheet's own reader decides whether each is one. */

const START =
  /\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|WS|SSE) (?:to )?(?=\/)|\b(?:rpc|query|mutation|subscription) \w+(?=\()|(?<![\w/.])[a-z]\w*(?=\()/gi;
/** A further sentence that belongs to the operation before it. */
const DETAIL =
  /^(?:(?:it|that|this|which|the) )?(?:returns?|responds?|response|answers|body|headers?|takes|needs|requires)\b/i;

const ADDITION = /^(?:(?:also|now) )?(?:takes|needs|requires|gets)\b/i;

/**
 * The entries for the operations in a message. An operation replaces the one of the same name.
 * @param written the API as it is
 * @param isAsked whether the API is the topic. Otherwise only an operation with a body or a result
 *   counts, since "I would rate-limit POST /urls" defines nothing.
 */
export function findOperations(message: string, written: string, isAsked: boolean): SheetEntry[] {
  const known = parseOperations(written, 1);
  const starts = message.includes("\n") && isAsked ? parseOperations(message, 1) : [];
  const lines = starts.map(({ line }) => line);
  const isLaidOut = lines.length > 0 && new Set(lines).size === lines.length;
  return (isLaidOut ? blocksFrom(message, lines) : passagesOf(message)).flatMap((text) => {
    const [operation] = parseOperations(text, 1);
    if (operation === undefined) return [];
    const old = known.find((it) => nameOf(it) === nameOf(operation));
    // "POST /photos also takes a key" adds to what is there, and must not erase it.
    const addition = text.slice(operation.name.length).trim();
    if (old !== undefined && operation.form === "http" && ADDITION.test(addition)) {
      const replaces = ownLines(written, old, known);
      return { part: "api", text: `${replaces}\n  Request: ${addition}`, replaces };
    }
    const hasResult = /->|=>|→|\breturns\b/.test(text);
    const isDefined = hasResult || (operation.form === "http" && /\s\{.*\}|\?\w+=/s.test(text));
    const isNamed =
      operation.form !== "call" ||
      operation.classes.length > 0 ||
      /[a-z][A-Z]/.test(operation.name);
    if (!isDefined && !(isAsked && isNamed && (old === undefined || operation.form === "call")))
      return [];
    return { part: "api", text, replaces: old === undefined ? "" : ownLines(written, old, known) };
  });
}

function passagesOf(message: string): string[] {
  const starts = [...message.matchAll(START)].filter(
    ({ index }) =>
      !hasOpenBracket(message.slice(0, index)) &&
      !/(?:->|=>|→|returns) $/.test(message.slice(0, index)),
  );
  return starts.map(({ index }, at) => {
    const whole = message
      .slice(index, starts[at + 1]?.index)
      .replace(/^(\w+) to \//, "$1 /")
      .replace(/\b(?:gives back|responds with|answers with)\b/, "returns");
    const first = untilSentenceEnds(whole);
    const more = whole
      .slice(first.length)
      .split(/[.;](?:\s+|$)/)
      .filter((it) => it.trim() !== "");
    const end = more.findIndex((it) => !DETAIL.test(it.trim()));
    const details = more
      .slice(0, end === -1 ? undefined : end)
      .map((it) => `  ${withoutConnective(it.trim())}`);
    return [first, ...details].join("\n");
  });
}

/** `GET /urls/{key}` and `GET /urls/:id` are the same operation. */
function nameOf({ name }: WrittenOperation): string {
  return name.replace(/[{:<]\w+[}>]?/g, "*").toLowerCase();
}

/** An operation's lines, without the answers to kata's questions that may follow it. */
function ownLines(
  written: string,
  { line }: WrittenOperation,
  all: readonly WrittenOperation[],
): string {
  const next = all.find((it) => it.line > line)?.line ?? Infinity;
  const lines = written.split("\n").slice(line - 1, next - 1);
  const end = lines.findIndex((it) => it.trim() === "" || API_NOTE.test(it));
  return lines.slice(0, end === -1 ? undefined : end).join("\n");
}
