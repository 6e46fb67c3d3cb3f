import { isSameName } from "../../text/names.ts";
import { findDoubts } from "./find-doubts.ts";
import { readClauses } from "./read-clauses.ts";
import { readOpeningCondition } from "./read-conditions.ts";
import { dataNamed, mentionedData, onlyData, readKnownData } from "./find-data.ts";
import { readPlacedData } from "./read-placed-data.ts";
import { type ReadVerb, readVerb } from "./read-verb.ts";
import type { Surroundings } from "./reading.ts";
import type { WrittenStatement } from "./split-label.ts";
import { Statement } from "./statement.ts";
import { isAccess, VERBS } from "./verb-table.ts";

export interface ReadStatement {
  readonly statement: Statement;
  readonly verb: ReadVerb;
  /** Undefined if an access names no data. */
  readonly data: string | undefined;
  /** The words that are neither its verb, its data nor a clause. */
  readonly leftover: string;
  readonly isCachedByStatus: boolean;
}

const MAX_BOX_WORDS = 5;
const BEFORE_BOX = new Set(["to", "from", "in", "into", "at", "on", "via"]);
/** How long a browser keeps a redirect that has no caching header. */
const REDIRECTS: Readonly<Record<string, string>> = {
  301: "forever",
  308: "forever",
  302: "0s",
  303: "0s",
  307: "0s",
};
/** Redis commands whose first number is a TTL in seconds. */
const TTL_COMMANDS = new Set(["setex", "expir"]);

/** Reads one statement. Without a verb of its own, it repeats the previous statement's access: `write posts + outbox`. */
export function readStatement(
  written: WrittenStatement,
  previous: ReadVerb | undefined,
  around: Surroundings,
): ReadStatement {
  const statement = new Statement(written.words);
  readOpeningCondition(statement);
  readBoxNames(statement, around);
  const verb =
    isAccess(previous?.operation) && isFurtherData(statement, around)
      ? { operation: previous?.operation }
      : readVerb(statement, around);
  const operation = verb.operation ?? "";
  const isAccessed = isAccess(operation);
  if (isAccessed) readVerbAttributes(statement, verb);
  let data = isAccessed
    ? readPlacedData(statement, verb, around, written.pairs !== undefined)
    : (verb.name ?? "");
  const role = roleOf(verb, around);
  const likely = data ?? mentionedData(statement, around)[0]?.name ?? onlyData(around)?.name ?? "";
  const columns = dataNamed(around, likely)?.columns ?? [];
  if (isAccessed) readTtlArgument(statement, verb);
  readClauses(statement, role, columns);
  data ??= readKnownData(statement, operation, around);
  if (role === "call" && around.kind === "server") readIdempotencyHeader(statement);
  const leftover = statement.ignoredRuns().join(" … ");
  findDoubts(statement, role, data ?? "", around);
  const isCachedByStatus = around.kind === "client" && readRedirect(statement);
  return { statement, verb, data, leftover, isCachedByStatus };
}

/** The operation whose phrases a statement can have. */
function roleOf({ operation }: ReadVerb, { kind, isDotted, operations }: Surroundings): string {
  if (operation === "begin" || operation === "commit") return "reply";
  if (operation) return operation;
  if (kind === "delivery") return "deliver";
  if (isDotted) return "reply";
  if (kind === "client") return "push";
  return operation === undefined && kind !== "self"
    ? kind === "store"
      ? "write"
      : (operations[0] ?? "call")
    : "call";
}

/** After `+`, a single word is data even if it is also a verb, as in `+ index`. */
function isFurtherData(statement: Statement, around: Surroundings): boolean {
  const [first, second] = statement.tokens;
  const means = VERBS.get(first?.stem ?? "")?.means;
  if (first === undefined || means === undefined)
    return !statement.tokens.some(
      ({ stem, depth, followsArticle }) =>
        depth === 0 && !followsArticle && VERBS.get(stem)?.form === "own",
    );
  if (["send", "relay", "ack", "commit"].includes(first.text.toLowerCase())) return false;
  return (
    second === undefined || (second.kind === "mark" && dataNamed(around, first.text) !== undefined)
  );
}

/** Takes what a verb such as `upsert` or `SETNX` says. */
function readVerbAttributes({ attributes }: Statement, { word }: ReadVerb): void {
  for (const [name, value] of Object.entries(word?.verb.attributes ?? {}))
    attributes.set(name, value);
}

/** Marks the names of the step's own boxes as read, as in "write links to Postgres". */
function readBoxNames(statement: Statement, around: Surroundings): void {
  const names = around.boxNames.flatMap((name) => [name, name.replace(/\s*\(.*/, "")]);
  for (const start of statement.openIn()) {
    const previous = statement.stemAt(start - 1);
    const isPlaced = BEFORE_BOX.has(previous) || previous === "call";
    if (!isPlaced && start !== statement.openIn()[0]) continue;
    for (
      let end = Math.min(start + MAX_BOX_WORDS, statement.tokens.length);
      end > start;
      end -= 1
    ) {
      const text = statement.textOf({ start, end });
      const isWords =
        statement.tokens[end - 1]?.kind !== "mark" || statement.stemAt(end - 1) === ")";
      if (!isWords || !names.some((name) => isSameName(name, text))) continue;
      // A box called "Cache" or "Links" does not make the verb or the table of that name a box.
      const isOtherWord =
        dataNamed(around, text) !== undefined ||
        around.providers.some((it) => isSameName(it, text));
      const isSubject = VERBS.has(statement.stemAt(end)) && !VERBS.has(statement.stemAt(start));
      if (!isOtherWord && (isPlaced || isSubject))
        statement.read(start - Number(BEFORE_BOX.has(previous)), end);
      break;
    }
  }
}

function readTtlArgument(statement: Statement, { word }: ReadVerb): void {
  if (word === undefined || !TTL_COMMANDS.has(statement.stemAt(word.at))) return;
  const at = statement
    .openIn()
    .find((it) => ["number", "duration"].includes(statement.tokens[it]?.kind ?? ""));
  const amount = statement.tokens[at ?? -1];
  if (at === undefined || amount === undefined)
    return statement.doubt("words", { start: word.at, end: word.at + 1 });
  statement.state([["ttl", amount.kind === "number" ? `${amount.text}s` : amount.text]], {
    start: at,
    end: at + 1,
  });
}

/** In a call to a server, an idempotency key is the caller's. At a store or a provider, kata asks whose it is. */
function readIdempotencyHeader(statement: Statement): void {
  for (const at of statement.openIn()) {
    const end = statement.stemAt(at) === "idempotency" ? at + 2 : at + 1;
    if (!isSameName(statement.textOf({ start: at, end }), "idempotency key")) continue;
    const isNegated = statement
      .openIn(statement.clauseAround(at))
      .some((it) => ["not", "without", "new", "check"].includes(statement.stemAt(it)));
    if (!isNegated) statement.state([["key", "caller"]], { start: at, end });
  }
}

/** Reads a redirect's status, unless other words say how long the browser keeps the response. */
function readRedirect(statement: Statement): boolean {
  const statuses = statement
    .openIn()
    .filter((at) => Object.hasOwn(REDIRECTS, statement.stemAt(at)));
  const meant = statuses.filter((at) => statement.stemAt(at - 1) !== "not");
  const [at] = meant;
  if (at === undefined) return false;
  const ttl = REDIRECTS[statement.stemAt(at)] ?? "";
  const isStated = statement.attributes.has("browser") || statement.attributes.has("ttl");
  if (isStated) statement.read(at);
  if (isStated || statement.doubts.length > 0) return false;
  const span = { start: at, end: (meant.at(-1) ?? at) + 1 };
  if (meant.some((it) => REDIRECTS[statement.stemAt(it)] !== ttl)) statement.doubt("words", span);
  else statement.state([["browser", ttl]], span);
  return statement.attributes.has("browser");
}
