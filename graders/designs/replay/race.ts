import type { Blueprint, Route } from "../calculate/blueprint.ts";
import { type Hop, isLocal, stepOf } from "../design/design.ts";
import { hasOneOwner } from "../design/routes.ts";
import { routeTo } from "../rules/steps/owners.ts";
import type { Diagnostic } from "../text/diagnostic.ts";
import { actionAt, wordsFor } from "./actions.ts";
import type { Action, Replay } from "./replay.ts";
import { type Move, shortestFailure } from "./search.ts";

/** One of two parties that want to write the same row. */
export interface Writer {
  readonly route: Route;
  readonly write: Hop;
}

/** One atomic action of a writer. */
interface Turn {
  readonly action: Action;
  /** Whether the writer gives up here if the other has written the row. */
  readonly checks: boolean;
  readonly writes: boolean;
}

/** The texts that describe a race. */
interface Wording {
  /** The row's value once these pair have written it, in this order. */
  valueAfter(writers: readonly string[]): string;
  end(writers: readonly string[]): Diagnostic;
}

interface State {
  /** How many turns each lane has taken. */
  readonly taken: readonly number[];
  readonly writers: readonly string[];
}

const LETTERS = ["A", "B"];
const COLLIDING_IDS = ["local-counter", "short-random", "short-hash", "clock"];
const REFUSING_GUARDS = ["state", "unique", "version", "atomic", "lock"];

/** The shortest race in which two writers both succeed in changing one row. */
export function raceForRow({ task }: Blueprint, a: Writer, b: Writer): Replay | undefined {
  const { name: data } = a.write;
  const takers = (task.claims ?? []).flatMap(({ takenBy }) => takenBy);
  const isClaim =
    a.write === b.write &&
    a.route.task !== undefined &&
    takers.some(({ step }) => step === stepOf(a.write));
  const claim: Wording = {
    valueAfter: (writers) => (writers.length === 0 ? "free" : `taken by ${writers.at(-1)}`),
    end: () => ({ rule: "replay-both-won", params: { data } }),
  };
  const change: Wording = {
    valueAfter: (writers) => (writers.length === 0 ? "old value" : `${writers.at(-1)}'s value`),
    end: ([first = "", last = ""]) => ({
      rule: "replay-change-lost",
      params: { data, first, last },
    }),
  };
  const turns = [a, b].map((it, lane) => turnsOf(it, lane, isClaim));
  return race([a, b], turns, isClaim ? claim : change);
}

/** The shortest race in which two new rows get the same ID, and the store accepts both. */
export function raceForId(writer: Writer): Replay | undefined {
  const { write } = writer;
  const { id = "", mode, guard = "" } = write.attributes;
  const isRefused = mode !== "overwrite" && mode !== "update" && mode !== "add" && mode !== "merge";
  const checks = !COLLIDING_IDS.includes(id) || isRefused || REFUSING_GUARDS.includes(guard);
  const box = write.from.name;
  const turns = LETTERS.map((_, lane): Turn[] => {
    const picks: Diagnostic = { rule: "replay-picks-id", params: { box, isSame: lane > 0 } };
    return [
      { action: { ...picks, lane, box, line: write.line }, checks: false, writes: false },
      { action: actionAt(write, lane, wordsFor(write)), checks, writes: true },
    ];
  });
  return race([writer, writer], turns, {
    valueAfter: (writers) => (writers.length === 0 ? "no row" : `${writers.at(-1)}'s row`),
    end: () => ({ rule: "replay-row-replaced", params: { data: write.name } }),
  });
}

/** The shortest race in which two shards each accept the same value of a unique key. */
export function raceForUniqueKey(writer: Writer, columns: readonly string[]): Replay | undefined {
  const { write } = writer;
  const turns = LETTERS.map((_, lane): Turn[] => {
    const params = { box: write.from.name, data: write.name, shard: lane + 1 };
    const action = actionAt(write, lane, { rule: "replay-writes-to-shard", params });
    return [{ action, checks: write.attributes.shard !== "own", writes: true }];
  });
  return race([writer, writer], turns, {
    valueAfter: ({ length }) => ["no row", "1 row"][length] ?? `${length} rows`,
    end: () => ({ rule: "replay-not-unique", params: { data: write.name, columns } }),
  });
}

/** A writer's atomic actions. Check and write are one action if the store enforces the guard, or no guard is stated. */
function turnsOf({ route, write }: Writer, lane: number, isClaim: boolean): Turn[] {
  const earlier = route.hops.slice(0, route.hops.indexOf(write));
  const isLocked = earlier.some((hop) => hop.attributes.guard === "lock" && !isLocal(hop));
  const { guard } = write.attributes;
  const hasManyOwners = guard === "owner" && !hasOneOwner(write.from) && routeTo(write) === "any";
  const checksFirst = guard === "check" || guard === "transaction" || hasManyOwners;
  const box = write.from.name;
  const takes: Diagnostic = isClaim ? { rule: "replay-takes", params: { box } } : wordsFor(write);
  const action = actionAt(write, lane, takes);
  if (isLocked || !(checksFirst || guard === "none"))
    return [{ action, checks: true, writes: true }];

  const read = earlier.findLast((hop) => stepOf(hop) === `read ${write.name}`);
  const blindWrite = { action, checks: false, writes: true };
  if (!checksFirst && read === undefined) return [blindWrite];
  const looks: Diagnostic = isClaim
    ? { rule: "replay-finds-free", params: { box } }
    : { rule: "replay-reads", params: { box, data: write.name } };
  const look = actionAt(read?.from === write.from ? read : write, lane, looks);
  return [{ action: look, checks: true, writes: false }, blindWrite];
}

function race(
  pair: readonly [Writer, Writer],
  turns: readonly (readonly Turn[])[],
  wording: Wording,
): Replay | undefined {
  const movesFrom = ({ taken, writers }: State): Move<State, Action>[] => {
    const moves: Move<State, Action>[] = [];
    for (const [lane, letter] of LETTERS.entries()) {
      const at = taken[lane] ?? 0;
      const turn = turns[lane]?.[at];
      if (turn === undefined || (turn.checks && writers.length > 0)) continue;
      const state = {
        taken: taken.with(lane, at + 1),
        writers: turn.writes ? [...writers, letter] : writers,
      };
      moves.push({ event: turn.action, state });
    }
    return moves;
  };
  const run = shortestFailure<State, Action>({
    start: { taken: [0, 0], writers: [] },
    movesFrom,
    hasFailed: ({ writers }) => writers.length > 1,
  });
  if (run === undefined) return undefined;
  const [{ write }] = pair;
  return {
    lanes: pair.map(({ route }, lane) => `${LETTERS[lane]}: ${route.request ?? "background job"}`),
    stored: [{ box: write.to.name, data: write.name, start: wording.valueAfter([]) }],
    steps: run.map(({ event, state }) => ({
      ...event,
      values: [wording.valueAfter(state.writers)],
    })),
    end: wording.end(run.at(-1)?.state.writers ?? []),
  };
}
