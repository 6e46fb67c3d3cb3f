import { diffArrays } from "diff";
import { type Diagram, findBox, readBoard } from "../../designs/syntax/board/read-board.ts";
import type { LinePlace } from "../line/step-line.ts";
import type { StepPlace } from "../line/write-label.ts";
import { inferredSteps } from "../trace/calls.ts";
import { type SentencePart, sentenceOf } from "./sentence.ts";

/** The context needed to parse any worksheet of one design problem. */
export type SheetReader = Pick<LinePlace, "subject">;

/** A step, or one part of a transaction. */
export interface Action {
  readonly place: StepPlace;
  /** Undefined if kata cannot read the step. */
  readonly own: SentencePart | undefined;
  /** Whether it is in one transaction with the part before it. */
  readonly isJoined: boolean;
  readonly note: string;
}

export interface StepDifference {
  readonly state: "new" | "changed" | "moved" | "removed";
  /** The step in the later design, or in the earlier design if it was removed. */
  readonly action: Action;
  /** The same step in the earlier design. */
  readonly was?: Action | undefined;
  /** The step that precedes `action`. */
  readonly previous: Action | undefined;
  /** The step that follows `action`. Set only for a new or moved step. */
  readonly next?: Action | undefined;
}

export interface RequestDifference {
  /** The request's diagram in the later design, or in the earlier design if it was removed. */
  readonly diagram: Diagram;
  readonly state: "new" | "changed" | "removed";
  readonly steps: readonly StepDifference[];
}

/** Compares the steps of two worksheets, in the form in which the editor shows them. */
export function stepDifferences(
  reader: SheetReader,
  before: string,
  after: string,
): RequestDifference[] {
  const [old, now] = [diagramsIn(before), diagramsIn(after)];
  const pairs = pairUp(old, now, [
    (it) => (it.isJob ? it.steps.map(({ text }) => text).join() : it.id),
    (it) => it.name,
    (it) => (it.isJob ? `job in ${it.steps[0]?.from}` : it.id),
  ]);
  const gone = old.filter((it) => ![...pairs.values()].includes(it));
  return [...now, ...gone].flatMap((diagram) => {
    const isGone = gone.includes(diagram);
    const earlier = isGone ? diagram : pairs.get(diagram);
    const steps = differencesBetween(
      earlier ? actionsIn(reader, before, earlier) : [],
      isGone ? [] : actionsIn(reader, after, diagram),
    );
    const state = isGone ? "removed" : earlier ? "changed" : "new";
    return steps.length === 0 ? [] : { diagram, state, steps };
  });
}

function diagramsIn(text: string): Diagram[] {
  return readBoard(text).diagrams.filter(({ steps }) => steps.length > 0);
}

/**
 * Lists a diagram's steps as actions, with the replies last. A reply's position need not be
 * compared, because the steps after it record that they run after the reply.
 */
export function actionsIn(reader: SheetReader, text: string, diagram: Diagram): Action[] {
  const steps = diagram.steps.toSorted((a, b) => Number(a.isReply) - Number(b.isReply));
  return steps.flatMap((at) => {
    const place = { ...reader, text, diagram, at };
    const { parts, note } = sentenceOf(place);
    return (parts.length > 0 ? parts : [undefined]).map((own, part) => ({
      place: { ...place, part },
      own,
      isJoined: part > 0,
      note: part === 0 ? note : "",
    }));
  });
}

function differencesBetween(old: readonly Action[], now: readonly Action[]): StepDifference[] {
  const inOrder = pairInOrder(old, now);
  const elsewhere = pairUp(
    old.filter((it) => ![...inOrder.values()].includes(it)),
    now.filter((it) => !inOrder.has(it)),
    [keyOf, operationOf],
  );
  const kept = [...inOrder.values(), ...elsewhere.values()];
  const removed = old
    .filter((it) => !kept.includes(it) && !isBare(it))
    .map((action): StepDifference => ({ state: "removed", action, previous: undefined }));
  const others = now.flatMap((action, at): StepDifference | [] => {
    const was = inOrder.get(action) ?? elsewhere.get(action);
    const previous = now.slice(0, at).findLast((it) => !isBare(it));
    const next = now.slice(at + 1).find((it) => !isBare(it));
    if (isBare(action) && (was === undefined || isBare(was))) return [];
    if (was === undefined) return { state: "new", action, previous, next };
    if (elsewhere.has(action)) return { state: "moved", action, was, previous, next };
    return contentOf(was) === contentOf(action) ? [] : { state: "changed", action, was, previous };
  });
  return [...removed, ...others];
}

/** Whether a step is a plain reply, or a call that only passes the request on. */
function isBare({ place: { text, diagram, at }, own }: Action): boolean {
  if (own === undefined || own.clauses.some((it) => it.text !== undefined)) return false;
  const board = readBoard(text);
  const isToProxy = findBox(board, at.to)?.capacity.role === "proxy";
  return (
    at.isReply || (own.verb === "call" && (isToProxy || inferredSteps(board, diagram).has(at)))
  );
}

/**
 * Returns a key for what a step does, regardless of its boxes: its verb and data. A call has
 * no data, so its target box is used.
 */
function operationOf({ own, place: { at } }: Action): string {
  if (own === undefined) return at.text;
  const { verb, data } = own.part;
  return `${verb} ${verb === "call" || verb === "hold" ? at.to : data}`;
}

function keyOf(action: Action): string {
  return [action.place.at.from, action.place.at.to, operationOf(action)].join("\n");
}

function contentOf(action: Action): string {
  const { own, isJoined, note } = action;
  const clauses = own?.clauses.map(({ text }) => text);
  return JSON.stringify([
    keyOf(action),
    own?.verb,
    own?.code?.text,
    own?.set,
    own?.where,
    own?.part.check,
    clauses,
    isJoined,
    note,
  ]);
}

/**
 * Maps each action in `now` to its counterpart in `old`, if it kept its relative order.
 * Unchanged actions are paired first, and the gaps between them by looser keys.
 */
function pairInOrder(old: readonly Action[], now: readonly Action[]): Map<Action, Action> {
  const pairs = new Map<Action, Action>();
  const pair = (a: Action[], b: Action[], [key, ...weaker]: ((it: Action) => string)[]): void => {
    if (key === undefined) return;
    const [oldGap, nowGap]: [Action[], Action[]] = [[], []];
    for (const { added, removed, count } of diffArrays(a.map(key), b.map(key))) {
      if (added) nowGap.push(...b.splice(0, count));
      else if (removed) oldGap.push(...a.splice(0, count));
      else {
        pair(oldGap.splice(0), nowGap.splice(0), weaker);
        for (const action of b.splice(0, count)) pairs.set(action, a.shift() as Action);
      }
    }
    pair(oldGap, nowGap, weaker);
  };
  pair([...old], [...now], [contentOf, keyOf, operationOf]);
  return pairs;
}

/**
 * Maps each item in `now` to the first unpaired item in `old` that has the same key. The key
 * functions are tried in order.
 */
function pairUp<Item>(
  old: readonly Item[],
  now: readonly Item[],
  keys: readonly ((item: Item) => string)[],
): Map<Item, Item> {
  const [pairs, left] = [new Map<Item, Item>(), new Set(old)];
  for (const key of keys)
    for (const item of now.filter((it) => !pairs.has(it))) {
      const earlier = [...left].find((it) => key(it) === key(item));
      if (earlier === undefined) continue;
      pairs.set(item, earlier);
      left.delete(earlier);
    }
  return pairs;
}
