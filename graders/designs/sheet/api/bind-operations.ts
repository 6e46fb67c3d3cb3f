import type { Operation } from "../../task/system.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { isPlural } from "../../text/names.ts";
import { type ApiNotes, ELSEWHERE } from "./api-notes.ts";
import { castByUsualNames } from "./cast-fields.ts";
import { type DrawnCalls, namesLine } from "./drawn-calls.ts";
import { fitOperation } from "./fit-operation.ts";
import { matchOperations } from "./match-operations.ts";
import { isWrite, modelOf } from "./model-line.ts";
import type { Signature } from "./read-signatures.ts";
import { namesOf, rolesOf } from "./roles.ts";
import { operationWords } from "./verbs.ts";

/** What a note calls the line that serves an operation. */
export const OPERATION = "operation";

/** An operation of the task, and the line that serves it. */
export interface Binding {
  readonly operation: Operation;
  readonly written: Signature | undefined;
  /** If names do not settle it, the lines to ask about, likeliest first. */
  readonly candidates: readonly Signature[];
  /** If only its name has picked the line, the others that may be meant instead. Absent after an answer. */
  readonly rivals?: readonly Signature[];
}

const TELLING_ESSENTIALS = 3;
/** A line with no more than this share of the essentials casts no doubt on a line with the right name. */
const RIVAL_SHARE = 0.5;
/** Decides between two lines that have the same share of the essentials. */
const TIE_BREAK = 0.01;
/** A line with such a field can do several things: `PATCH /rides/{id} {status}`. */
const SELECTOR = /^(?:action|op|operation|command|type|event|status|state|quantity|qty|decision)$/i;

/** Finds each operation's line: by the candidate's answer, or else by its name and the labels of its request's steps. */
export function bindOperations(
  operations: readonly Operation[],
  lines: readonly Signature[],
  notes: ApiNotes,
  calls: ReadonlyMap<string, DrawnCalls>,
): Binding[] {
  const bound = new Map<Operation, Signature | undefined>();
  const isUsed = (line: Signature): boolean =>
    [...bound].some(([{ required }, it]) => required && it === line);
  const answered = new Set<Operation>();
  // A guess must not keep a line from being offered for what it is.
  const isHeldLoosely = (operation: Operation, line: Signature): boolean =>
    !answered.has(operation) &&
    (notes.denies(operation, OPERATION, line.name) ||
      (isWrite(operation) && isSafe(line)) ||
      (line.givesUploadUrl && isReplacedBySignedUrl(operation)));
  const isHeld = (line: Signature): boolean =>
    [...bound].some(([by, it]) => by.required && it === line && !isHeldLoosely(by, line));
  const isAvailable = (operation: Operation, line: Signature): boolean =>
    (mayServe(operation, line) || mayUndo(operation, line)) &&
    (!isHeld(line) || (isVersatile(line) && (isWrite(operation) || line.form === "stream")));
  const isDrawn = (operation: Operation, line: Signature): boolean =>
    calls.get(operation.id)?.labels.some((label) => namesLine(label, line)) === true;
  const answerFor = (it: Operation): string | undefined => notes.answer(it, OPERATION);
  for (const operation of operations) {
    // A read may share its line: a check that uses nothing up also tells what is left.
    const mayShare = (it: Signature): boolean => !isWrite(operation) && mayServe(operation, it);
    const named = lines.filter(
      (it) => it.name === answerFor(operation) && (isAvailable(operation, it) || mayShare(it)),
    );
    const picked = byEssentials(operation, named)[0];
    if (picked === undefined && answerFor(operation) !== ELSEWHERE) continue;
    bound.set(operation, picked);
    answered.add(operation);
  }
  // A versatile line keeps the operation that its name tells, even if it was picked for another.
  const free = lines.filter((it) => !isUsed(it) || isVersatile(it));
  const partners = matchOperations(operations, free, (operation, line) =>
    answered.has(operation)
      ? undefined
      : shareMet(operation, line) + (line.method === modelOf(operation)?.method ? TIE_BREAK : 0),
  );
  for (const [at, operation] of operations.entries())
    if (!answered.has(operation)) bound.set(operation, partners[at]);
  const guessed = operations.filter((it) => it.required && !answered.has(it));
  for (const operation of guessed.filter((it) => bound.get(it) === undefined)) {
    const left = lines.filter((it) => !isUsed(it));
    const found =
      left.find((it) => isCloseToOurs(operation, it)) ??
      left.find((it) => writesByGet(operation, it, operations)) ??
      onlyLineWithEssentials(operation, left) ??
      lines.find((it) => it.givesUploadUrl && isReplacedBySignedUrl(operation));
    bound.set(operation, found);
  }
  for (const operation of guessed) {
    const named = bound.get(operation);
    const drawn = lines.filter(
      (it) =>
        isDrawn(operation, it) &&
        (it === named || ![...bound.values()].includes(it)) &&
        !notes.denies(operation, OPERATION, it.name),
    );
    const spare = lines.filter((it) => ![...bound.values()].includes(it));
    const labels = calls.get(operation.id)?.labels ?? [];
    bound.set(
      operation,
      bestDrawn(operation, drawn, named) ?? named ?? onlyWrite(operation, spare, labels),
    );
  }
  return operations.map((operation) => {
    const written = bound.get(operation);
    const others = lines.filter(
      (it) =>
        it !== written &&
        isAvailable(operation, it) &&
        !notes.denies(operation, OPERATION, it.name),
    );
    if (answered.has(operation)) return { operation, written, candidates: [] };
    if (written === undefined) {
      const offered = others.filter(
        (it) => operation.required && !isAboutOther(operation, it, operations),
      );
      return { operation, written, candidates: byEssentials(operation, offered) };
    }
    if (notes.denies(operation, OPERATION, written.name))
      return { operation, written, candidates: [], rivals: byEssentials(operation, others) };
    // A line that has the right name and fewer of the fields may be about something else.
    const isSpare = (line: Signature): boolean =>
      shareMet(operation, written) === 0 ? !isUsed(line) : ![...bound.values()].includes(line);
    const share = shareMet(operation, written);
    const isAsLikely = (line: Signature): boolean =>
      !isDrawn(operation, written) &&
      shareMet(operation, line) >= share &&
      fitOperation(operation, operations)(line) > 0;
    const rivals = others.filter(
      (it) =>
        isSpare(it) &&
        isSafe(it) !== isWrite(operation) &&
        (shareMet(operation, it) > Math.max(share, RIVAL_SHARE) || isAsLikely(it)),
    );
    return { operation, written, candidates: [], rivals };
  });
}

/** Of the lines that a request's steps name, the line with the most essentials, unless `named` has more. */
function bestDrawn(
  operation: Operation,
  drawn: readonly Signature[],
  named: Signature | undefined,
): Signature | undefined {
  const able = drawn.filter((it) => mayServe(operation, it) && !(isWrite(operation) && isSafe(it)));
  // Of a poll and a list that both take a cursor, the list has a page size.
  const isPaged = rolesOf(operation).some(({ purposes }) => purposes.includes("cursor"));
  const meritOf = (line: Signature): number =>
    shareMet(operation, line) +
    (isPaged && line.takes.some(({ name }) => purposeOf(name) === "limit") ? TIE_BREAK : 0);
  const [best, second] = able.toSorted((a, b) => meritOf(b) - meritOf(a));
  if (best === undefined || shareMet(operation, best) === 0) return undefined;
  if (second !== undefined && meritOf(second) === meritOf(best)) return undefined;
  return named === undefined || meritOf(best) >= meritOf(named) ? best : undefined;
}

/** The only write among some lines, if a step's label has its last word, or its name has a verb and an object of the operation. */
function onlyWrite(
  operation: Operation,
  lines: readonly Signature[],
  labels: readonly string[],
): Signature | undefined {
  const [only, second] = lines.filter((it) => !isSafe(it) && mayServe(operation, it));
  if (!isWrite(operation) || only === undefined || second !== undefined) return undefined;
  const words = operationWords(only.segments.at(-1) ?? "");
  const isDrawn =
    words.length > 0 &&
    labels.some((label) => words.every((it) => operationWords(label).includes(it)));
  const isNamed =
    operation.verbs.includes(words[0] ?? "") && operation.objects.includes(words.at(-1) ?? "");
  return (isDrawn || isNamed) && shareMet(operation, only) > 0 ? only : undefined;
}

/** Whether a line promises to change nothing. */
export function isSafe({ method, text }: Signature): boolean {
  return method === "GET" || method === "HEAD" || /^query /i.test(text);
}

/** A GET may be picked for a write, so that it is refused for what it is. */
function mayServe(operation: Operation, { method }: Signature): boolean {
  if (method === "DELETE") return modelOf(operation)?.classes.includes("delete") === true;
  return isWrite(operation) || (method !== "PUT" && method !== "PATCH");
}

/** Whether a line has the name of another operation, and nothing in common with this one. */
function isAboutOther(operation: Operation, line: Signature, all: readonly Operation[]): boolean {
  if (isVersatile(line)) return false;
  const isUnlike = (other: Operation): boolean =>
    shareMet(operation, line) === 0 ||
    (isWrite(other) && !isWrite(operation) && shareMet(operation, line) < 1);
  return all.some((it) => it !== operation && fitOperation(it, all)(line) > 0 && isUnlike(it));
}

/** A change that creates nothing may be written as a DELETE, as a purge or a block is. */
function mayUndo(operation: Operation, { method }: Signature): boolean {
  return method === "DELETE" && isWrite(operation) && operation.essentials?.returns === undefined;
}

/** A client that uploads straight to storage makes no call of the API for that. */
function isReplacedBySignedUrl(operation: Operation): boolean {
  const replaced = namesOf(operation.essentials?.signedUrlReplaces);
  return replaced.length > 0 && rolesOf(operation).every(({ name }) => replaced.includes(name));
}

function isVersatile(line: Signature): boolean {
  const hasMessages = line.form === "stream" && line.details.length > 0;
  // In `POST /rides {status}`, the status only describes the new ride.
  const creates = line.method === "POST" && line.item === undefined && line.segments.length === 1;
  const changesItem = !isSafe(line) && !creates;
  const hasFlag = operationWords(line.input).some((word) =>
    ["true", "bool", "boolean"].includes(word),
  );
  return (
    hasMessages || (changesItem && (hasFlag || line.takes.some(({ name }) => SELECTOR.test(name))))
  );
}

/** It has the name of our own call; or our method, one of our nouns, and every essential input. */
function isCloseToOurs(operation: Operation, line: Signature): boolean {
  if (operation.signature.startsWith(`${line.name}(`)) return mayServe(operation, line);
  // `manifest.m3u8` is a manifest.
  const noun = operationWords(line.segments.at(-1)?.replace(/\.\w+$/, "") ?? "").join(" ");
  const inputs = castByUsualNames(operation, line).filter(({ role }) => role.side === "takes");
  const hasEssentials =
    operation.essentials !== undefined &&
    (inputs.length === 0
      ? shareMet(operation, line) === 1
      : inputs.every(({ field }) => field !== undefined));
  return (
    line.method === modelOf(operation)?.method && operation.nouns.includes(noun) && hasEssentials
  );
}

/** Whatever a line is called, several essentials under their usual names tell what it does. */
function onlyLineWithEssentials(
  operation: Operation,
  lines: readonly Signature[],
): Signature | undefined {
  const [only, second] = lines.filter(
    (it) =>
      mayServe(operation, it) &&
      !(isWrite(operation) && isSafe(it)) &&
      castByUsualNames(operation, it).length >= TELLING_ESSENTIALS &&
      shareMet(operation, it) === 1,
  );
  return second === undefined ? only : undefined;
}

/** `GET /tweets/create`, `GET /shorten?url=`. Without such a verb, `GET /tweets` may well be a read. */
function writesByGet(operation: Operation, line: Signature, all: readonly Operation[]): boolean {
  const hasVerb = hasVerbOf(operation, line);
  const hasContent =
    line.takes.some(({ place }) => place !== "path") && shareMet(operation, line) === 1;
  const { method, classes = [] } = modelOf(operation) ?? {};
  const asWrite = { ...line, method: method ?? "POST", classes };
  const isNamed = hasVerb
    ? [asWrite, { ...asWrite, segments: line.segments.slice(0, -1) }]
    : hasContent
      ? [asWrite]
      : [];
  return (
    isWrite(operation) && isSafe(line) && isNamed.some((it) => fitOperation(operation, all)(it) > 0)
  );
}

/** Whether a line's name ends in one of the operation's verbs. */
export function hasVerbOf({ verbs }: Operation, { segments }: Signature): boolean {
  const last = segments.at(-1) ?? "";
  const [word = ""] = operationWords(last);
  return !isPlural(last) && verbs.includes(word);
}

function byEssentials(operation: Operation, lines: readonly Signature[]): Signature[] {
  const scoreOf = (line: Signature): number =>
    shareMet(operation, line) + Number(isSafe(line) !== isWrite(operation));
  return lines
    .map((line) => ({ line, score: scoreOf(line) }))
    .toSorted((a, b) => b.score - a.score)
    .map(({ line }) => line);
}

/** The share of an operation's essentials that a line has under their usual names. */
function shareMet(operation: Operation, line: Signature): number {
  const cast = castByUsualNames(operation, line);
  return cast.length === 0
    ? 1
    : cast.filter(({ field }) => field !== undefined).length / cast.length;
}
