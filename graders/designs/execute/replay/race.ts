import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { guardOf } from "../../calculate/guard-of.ts";
import { stepOfLoser } from "../../calculate/race-losers.ts";
import { type Step, stepNameOf, stepsBefore } from "../../model/design.ts";
import { guardIs, refusesTakenId } from "../../model/guards.ts";
import { changes, valuesSetBy } from "../../model/own-values.ts";
import { hasOneOwner } from "../../model/routes.ts";
import { storeHasFact } from "../../problem/products.ts";
import { routeTo } from "../../rules/steps/owners.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { actionAt, wordsFor } from "./actions.ts";
import type { Action } from "./replay.ts";
import type { Scenario } from "./scenario.ts";
import type { Move } from "../search.ts";

/** One of two parties that want to write the same row. */
export interface Writer {
  readonly route: Route;
  readonly write: Step;
}

/** One atomic action of a writer. */
interface Turn {
  readonly action: Action;
  /** Whether the writer gives up here if the other has written the row. */
  readonly checks: boolean;
  readonly writes: boolean;
  /** What the writer does instead if it gives up. Absent if the design does not say. */
  readonly refusal?: Action | undefined;
  /** What the writer goes on to do despite its refusal, as if it had won. */
  readonly despiteRefusal?: Action;
  /** The guard of the write that follows this read. The guard makes the read unnecessary, so a run may skip the read. */
  readonly guard?: string;
}

/** The texts that describe a race. */
interface Wording {
  /** The row's value once these writers have written it, in this order. */
  valueAfter(writers: readonly string[]): string;
  end(writers: readonly string[]): Diagnostic;
}

interface State {
  /** How many turns each lane has taken. */
  readonly taken: readonly number[];
  readonly writers: readonly string[];
  readonly hasWaited?: true;
}

const LETTERS = ["A", "B"];
const COLLIDING_IDS = ["local-counter", "short-random", "short-hash", "clock"];

/** A race that fails if two writers both change one row. */
export function raceForRow(blueprint: Blueprint, a: Writer, b: Writer): Scenario {
  const step = stepOfLoser(blueprint, b.route, b.write);
  if (step !== undefined) return raceWithActingLoser(a, b, step);
  const { name: data } = a.write;
  const takers = (blueprint.task.claims ?? []).flatMap(({ takenBy }) => takenBy);
  const isReserved = takers.some(({ step: stepName }) => stepName === stepNameOf(a.write));
  const isClaim = a.write === b.write && a.route.task !== undefined && isReserved;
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
  const turns = [a, b].map((it, lane) => {
    const own = turnsOf(blueprint, it, lane, isClaim);
    const isRefused = isRefusedAfter((lane === 0 ? b : a).write, it.write, isReserved);
    return isRefused ? own : own.map((turn) => ({ ...turn, refusal: undefined }));
  });
  return race([a, b], turns, isClaim ? claim : change);
}

/** A race in which the store correctly refuses writer B, but B still runs a step that only the winner should run. */
function raceWithActingLoser(a: Writer, b: Writer, step: Step): Scenario {
  const turns = [a, b].map(({ write }, lane): Turn[] => {
    const turn = { action: actionAt(write, lane, wordsFor(write)), checks: true, writes: true };
    const refusal = blockedWrite(write, lane, write.attributes.guard ?? "");
    const despiteRefusal = actionAt(step, lane, wordsFor(step));
    return [lane === 0 ? turn : { ...turn, refusal, despiteRefusal }];
  });
  return race([a, b], turns, {
    valueAfter: ([winner]) => (winner === undefined ? "old value" : `${winner}'s value`),
    end: () => ({ rule: "replay-both-won", params: { data: b.write.name } }),
  });
}

/** A race that fails if two new rows get the same ID, and the store accepts both. */
export function raceForId(writer: Writer): Scenario {
  const { write } = writer;
  const { id = "", mode, guard } = write.attributes;
  // A write that does not say what it does is taken as safe.
  const isUnstated =
    mode === undefined && (guard === undefined || !storeHasFact(write.to, "insertOverwrites"));
  const isDistinct = !COLLIDING_IDS.includes(id);
  const checks = isDistinct || isUnstated || refusesTakenId(write);
  const box = write.from.name;
  const turns = LETTERS.map((_, lane): Turn[] => {
    const picks: Diagnostic = { rule: "replay-picks-id", params: { box, isSame: lane > 0 } };
    const place = { lane, box, line: write.line };
    const refusal: Action = { rule: "replay-picks-other-id", params: { box }, ...place };
    const action = actionAt(write, lane, wordsFor(write));
    return [
      { action: { ...picks, ...place }, checks: isDistinct, writes: false, refusal },
      { action, checks, writes: true, refusal: blockedWrite(write, lane, "unique") },
    ];
  });
  return race([writer, writer], turns, {
    valueAfter: (writers) => (writers.length === 0 ? "no row" : `${writers.at(-1)}'s row`),
    end: () => ({ rule: "replay-row-replaced", params: { data: write.name } }),
  });
}

/** A race that fails if two shards each accept the same value of a unique key. */
export function raceForUniqueKey(writer: Writer, columns: readonly string[]): Scenario {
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
function turnsOf(
  blueprint: Blueprint,
  { route, write }: Writer,
  lane: number,
  isClaim: boolean,
): Turn[] {
  const earlier = stepsBefore(write, route.steps);
  const { guard, lock } = guardOf(blueprint, route, write);
  const hasManyOwners = guard === "owner" && !hasOneOwner(write.from) && routeTo(write) === "any";
  const checksFirst = guard === "check" || guard === "transaction" || hasManyOwners;
  const box = write.from.name;
  const takes: Diagnostic = isClaim ? { rule: "replay-takes", params: { box } } : wordsFor(write);
  const action = actionAt(write, lane, takes);
  const read = earlier.findLast((step) => stepNameOf(step) === `read ${write.name}`);
  const looks: Diagnostic = isClaim
    ? { rule: "replay-finds-free", params: { box } }
    : { rule: "replay-reads", params: { box, data: write.name } };
  const look = actionAt(read?.from === write.from ? read : write, lane, looks);
  if (checksFirst || guard === "none") {
    const blindWrite = { action, checks: false, writes: true };
    if (!checksFirst && read === undefined) return [blindWrite];
    return [{ action: look, checks: true, writes: false }, blindWrite];
  }

  // With an isolation level or a `WATCH`, nobody waits to read, and the second write is refused.
  const aborts = lock?.by === "isolation" || lock?.by === "watch";
  const stated = aborts && guard === "lock" ? lock.by : (guard ?? read?.attributes.guard);
  if (stated === undefined) return [{ action, checks: true, writes: true }];
  const turn = { action, checks: true, writes: true, refusal: blockedWrite(write, lane, stated) };
  if (read === undefined) return [turn];
  return [{ action: look, checks: true, writes: false, guard: stated }, turn];
}

/**
 * Whether a write's guard refuses it after the write `rival`. A condition refuses it after a different step only if
 * that step deletes the row or changes a tested column. Where no values say so, only a version or a
 * reservation is known to change.
 */
function isRefusedAfter(rival: Step, write: Step, isReserved: boolean): boolean {
  const { condition = [], attributes } = write;
  const { guard } = attributes;
  if (rival === write || rival.isDelete === true || !guardIs("compares", guard)) return true;
  if (condition.length === 0 || valuesSetBy(rival).length === 0)
    return guard === "version" || isReserved;
  return condition.some((it) => changes(rival, it));
}

function blockedWrite(write: Step, lane: number, guard: string): Action {
  const params = { box: write.from.name, data: write.name, guard };
  return actionAt(write, lane, { rule: "replay-write-blocked", params });
}

/** What one writer can do next. */
function movesOf(
  turns: readonly (readonly Turn[])[],
  state: State,
  lane: number,
  at: number = state.taken[lane] ?? 0,
): Move<State, Action[]>[] {
  const own = turns[lane] ?? [];
  const turn = own[at];
  if (turn === undefined) return [];
  const { action, refusal, despiteRefusal } = turn;
  // The other writer may hold the row from its read until its write.
  const guard = turns[1 - lane]?.[(state.taken[1 - lane] ?? 0) - 1]?.guard ?? "";
  if (guardIs("excludes", guard) && turn.guard === guard) {
    const waits: Action = { ...action, rule: "replay-waits", params: { box: action.box, guard } };
    return state.hasWaited ? [] : [{ event: [waits], state: { ...state, hasWaited: true } }];
  }
  const moves = turn.guard === undefined ? [] : movesOf(turns, state, lane, at + 1);
  if (!turn.checks || state.writers.length === 0) {
    const writers = turn.writes ? [...state.writers, LETTERS[lane] ?? ""] : state.writers;
    moves.push({ event: [action], state: { taken: state.taken.with(lane, at + 1), writers } });
  } else if (refusal !== undefined) {
    const refused = { ...state, taken: state.taken.with(lane, own.length) };
    const writers = [...state.writers, LETTERS[lane] ?? ""];
    moves.push(
      despiteRefusal === undefined
        ? { event: [refusal], state: refused }
        : { event: [refusal, despiteRefusal], state: { ...refused, writers } },
    );
  }
  return moves;
}

function race(
  pair: readonly [Writer, Writer],
  turns: readonly (readonly Turn[])[],
  wording: Wording,
): Scenario<State> {
  const [{ write }] = pair;
  return {
    start: { taken: [0, 0], writers: [] },
    movesFrom: (state) => LETTERS.flatMap((_, lane) => movesOf(turns, state, lane)),
    hasFailed: ({ writers }) => writers.length > 1,
    replayOf(run) {
      const writers = run.at(-1)?.state.writers ?? [];
      const params = { data: write.name, first: writers[0] ?? "" };
      return {
        lanes: pair.map(
          ({ route }, lane) => `${LETTERS[lane]}: ${route.request ?? "background job"}`,
        ),
        stored: [{ box: write.to.name, data: write.name, start: wording.valueAfter([]) }],
        steps: run.flatMap(({ event, state }) =>
          event.map((it) => ({ ...it, values: [wording.valueAfter(state.writers)] })),
        ),
        end: writers.length > 1 ? wording.end(writers) : { rule: "replay-write-kept", params },
      };
    },
  };
}
