import { type Hop, isCacheRead, stepOf } from "../../../design/design.ts";
import { durationSeconds, PERIODS, PRINTED_UNITS, spellings } from "../../../quantity/units.ts";
import type { Assignment } from "../../../task/assignment.ts";
import type { DesignTask } from "../../../task/design-parts.ts";
import { isSameName, nameWords } from "../../../text/names.ts";
import { plainWords } from "../../../text/words.ts";
import type { Call } from "../call.ts";
import type { Frame } from "../read-sequence.ts";
import { parseMessage } from "../step-label.ts";
import { isAccess, operationsAt } from "../typed-steps.ts";
import { generalKindOf } from "../../../task/capacities.ts";

/* Guesses the meaning of free-text steps. A guess only orders the choices, and the user must confirm it. */

const VERBS: Readonly<Record<string, RegExp>> = {
  read: /^(?:read|[hm]?get\w*|select|fetch|load|look(?:up)?|query|find|check|scan|\w*search|list|download|\w*range\w*|\wcard|exist|hydrate|from)$/,
  write:
    /^(?:write|insert|put|[hm]?set(?:nx|ex|tle)?|update|upsert|save|store|append|\w*add|\w?[id][ne]cr\w*|create|record|[lr]?push|upload|mark|reserve|cache|fill|index|persist|hold|claim|flush|keep|register|remember|refresh|reindex)$/,
  delete: /^(?:del|delete|remove|evict|invalidate|purge|clear|drop|tombstone)$/,
  send: /^(?:send|publish|enqueue|produce|emit)$/,
  deliver: /^(?:consume|poll|pull|receive|dequeue)$/,
  ack: /^(?:ack|acknowledge|commit)$/,
};
const BOOKKEEPING =
  /^(?:begin|commit transaction|commit$|rollback|subscribe|skip|replicat|pre ?sign)/;

/** All typed steps that are possible between two boxes. "" is a plain call. */
export function stepsBetween(arrow: Pick<Call, "from" | "to">, task: DesignTask): string[] {
  const { data, work } = task;
  const steps = operationsAt(arrow).flatMap((operation) => {
    if (operation === "call") return [...callsIn(task), "call other"];
    const names = isAccess(operation)
      ? { ...data, other: 0 }
      : operation === "work"
        ? work
        : { "": 0 };
    return Object.keys(names).map((name) => `${operation} ${name}`.trim());
  });
  return [...steps, ""];
}

/** The exact calls to the task's providers. */
function callsIn({ provider, providers = {} }: DesignTask): string[] {
  const named = Object.keys(providers).map((name) => `call ${name}`);
  return provider === undefined && named.length > 0 ? named : ["call", ...named];
}

/** The most likely typed form of a free-text message, without attributes. */
export function guessStep(
  call: Call,
  assignment: Assignment,
  earlier: readonly Hop[],
  wanted: readonly string[],
): string {
  const { from, to } = call;
  const { parts, comment } = parseMessage(call.text);
  const text = parts.map(({ words }) => words).join(" + ") || comment;
  const operations: readonly string[] = operationsAt(call);
  const verb = verbIn(text, call);
  const mayBeWork = operations.includes("work") && (from === to || text.startsWith("work "));
  const work = workIn(text, Object.keys(assignment.task.work));
  if (mayBeWork && work !== undefined) return `work ${work}`;
  if (BOOKKEEPING.test(nameWords(text).join(" "))) return "";
  if (operations.includes("call")) return guessProviderCall(`${text} ${to.name}`, assignment.task);
  if (!operations.includes("read") || verb === "send") return verb ?? operations[0] ?? "";
  const context = { call, assignment, earlier, wanted };
  return guessIndexAccess(verb, context) ?? guessAccesses(text, context);
}

interface Context {
  readonly call: Call;
  readonly assignment: Assignment;
  readonly earlier: readonly Hop[];
  /** The steps that the task expects of the request. */
  readonly wanted: readonly string[];
}

function verbIn(text: string, call: Call): string | undefined {
  const operations = operationsAt(call);
  return nameWords(text).flatMap((word) => operations.filter((it) => VERBS[it]?.test(word)))[0];
}

function guessProviderCall(text: string, task: DesignTask): string {
  const named = workIn(text, Object.keys(task.providers ?? {}));
  return named === undefined ? (callsIn(task)[0] ?? "") : `call ${named}`;
}

/** Any message to a search engine reads or writes the task's index. */
function guessIndexAccess(verb: string | undefined, context: Context): string | undefined {
  if (generalKindOf(context.call.to.kind) !== "search") return undefined;
  for (const [id, { needs }] of Object.entries(context.assignment.task.data))
    if (id === "index" || needs?.kinds.includes("search"))
      return `${verb ?? (context.wanted.includes(`read ${id}`) ? "read" : "write")} ${id}`;
  return undefined;
}

/** A read or a write for each clause that names data. A clause without a verb keeps the previous verb. */
function guessAccesses(text: string, context: Context): string {
  const { call, assignment, earlier, wanted } = context;
  const isRemote = call.from !== call.to;
  const atBox = earlier.filter((hop) => hop.to === call.to);
  const taken = atBox.filter((hop) => isAccess(hop.verb)).map(stepOf);
  const clauses = text.replace(/\(.*?\)|\b(?:by|since) [^,+]*/g, "").split(/[,+]|\b(?:and|then)\b/);
  const steps = new Set<string>();
  let verb = verbIn(text, call);
  for (const [at, clause] of clauses.entries()) {
    verb = verbIn(clause, call) ?? verb;
    const likely = at === 0 ? [...wanted, ...taken] : taken;
    const name = dataIn(clause, assignment, likely) ?? ownName(clause, atBox);
    if (name !== undefined && (verb !== undefined || isRemote))
      steps.add(accessTo(name, verb, wanted));
    else if (at === 0 && isRemote) steps.add(guessUnnamedAccess(verb, context));
  }
  return [...steps].join(" + ");
}

/** Takes the data from the cache that has missed, from the box's name, or from the next step that the task expects. */
function guessUnnamedAccess(verb: string | undefined, context: Context): string {
  const { call, assignment, earlier, wanted } = context;
  const isMiss = call.frames.some(({ label }) => /miss/i.test(label));
  const missed = isMiss ? earlier.findLast(isCacheRead)?.name : undefined;
  const name = missed ?? dataIn(call.to.name, assignment, wanted);
  if (name !== undefined) return accessTo(name, verb, wanted);
  const untaken = wanted.filter((step) => !earlier.some((hop) => stepOf(hop) === step));
  const next = untaken.find((step) => isAccess(step.split(" ")[0]) && step.startsWith(verb ?? ""));
  return next ?? `${verb ?? "read"} other`;
}

function accessTo(name: string, verb: string | undefined, wanted: readonly string[]): string {
  return `${verb ?? (wanted.includes(`write ${name}`) ? "write" : "read")} ${name}`;
}

/**
 * The candidate's own name for data that the task does not list. One row keeps one name, so an update
 * is of a row that the box has been asked about before.
 * @param before the earlier steps of this diagram at the same box
 */
function ownName(clause: string, before: readonly Hop[]): string | undefined {
  const [, verb = "", name] =
    /^ ?(read|write|update|insert into) (?!an? |the )([a-z]\w+)/i.exec(clause) ?? [];
  const same = before.find((hop) => name !== undefined && isSameName(hop.name, name));
  const isUpdate = verb.toLowerCase() === "update" || /^ ?mark\b/i.test(clause);
  const written = before.findLast((hop) => hop.verb === "write" && hop.name !== "outbox");
  return same?.name ?? (isUpdate ? written?.name : undefined) ?? name;
}

export function workIn(text: string, names: readonly string[]): string | undefined {
  return names.find((name) =>
    ` ${plainWords(text)}`.includes(` ${plainWords(name).replace(/e$/, "")}`),
  );
}

/** The first data that a clause names, or the first after "to" or "from". A table's name stands only for wanted data. */
function dataIn(
  clause: string,
  { system, task }: Assignment,
  wanted: readonly string[],
): string | undefined {
  const words = ` ${nameWords(clause).join(" ")} `;
  const ids = [...Object.keys(task.data), "outbox"].map((id) => ({ id, name: id }));
  const tables = Object.entries(task.data).flatMap(([id, { entity }]) =>
    system.entities
      .filter((it) => it.id === entity && wanted.some((step) => step.endsWith(` ${id}`)))
      .flatMap((it) => [it.id, ...it.synonyms].map((name) => ({ id, name }))),
  );
  const firstIn = (text: string, names: typeof ids): string | undefined =>
    names
      .map(({ id, name }) => ({ id, at: text.indexOf(` ${nameWords(name).join(" ")} `) }))
      .filter(({ at }) => at >= 0)
      .toSorted((a, b) => a.at - b.at)[0]?.id;
  return (
    firstIn(words.replace(/.*? (?:to|into|from)(?= )/, ""), ids) ??
    firstIn(words, ids) ??
    firstIn(words, tables)
  );
}

/** The exact label that a block's English suggests, if any. */
export function guessLabel({
  keyword,
  label,
}: Pick<Frame, "keyword" | "label">): string | undefined {
  if (keyword === "loop") {
    const seconds = periodIn(label.toLowerCase());
    if (!seconds) return /^every|period|timer|cron/i.test(label) ? "every 1m" : undefined;
    const [size = 1, symbol = "s"] =
      PRINTED_UNITS.time.findLast(([it]) => Number.isInteger(seconds / it)) ?? [];
    return `every ${seconds / size}${symbol.replace("min", "m")}`;
  }
  if (/\bmiss|not (?:in .*cache|cached)|uncached/i.test(label)) return "miss";
  if (/\bhit\b|cached/i.test(label)) return "hit";
  if (/time[sd]? ?out/i.test(label)) return "timeout";
  if (/error|fail|retry|duplicate|invalid|conflict|collision|reject|declined|already/i.test(label))
    return "failure";
  return /rare/i.test(label) ? "rarely" : undefined;
}

/** The timer that the English of a server's write or message suggests, such as `every 10s`, unless it is in a loop. */
export function guessBatch(
  { from, text, frames }: Call,
  operation: string | undefined,
): string | undefined {
  if (from.kind === "client" || frames.some(({ keyword }) => keyword === "loop")) return undefined;
  if (operation !== "write" && operation !== "send") return undefined;
  const [label = ""] = /\b(?:every|once an?) .*/i.exec(text) ?? [];
  if (periodIn(label.toLowerCase())) return guessLabel({ keyword: "loop", label });
  return /(?<!not )\b(?:in batches|batched|buffered)\b/i.test(text) ? "every 1s" : undefined;
}

/** An interval in prose. Only English spellings of "day" count, or "for each tag" would match the German "Tag". */
const PERIOD = new RegExp(
  String.raw`(?:every|each|per|once an?) \D{0,6}?(?:([\d.]+) ?|\b)(m|${spellings("millisecond", "second", "minute", "hour", "week")}|d|days?)\b`,
);

/** The seconds in "hourly", "once a day" or "about every ~5 mins". */
function periodIn(label: string): number | undefined {
  const [, count = "1", unit] = PERIOD.exec(label.replace("every night", "every day")) ?? [];
  if (unit !== undefined) return durationSeconds(count + unit);
  return PERIODS.get(/\b(?:hour|dai|night)ly/.exec(label)?.[0] ?? "");
}
