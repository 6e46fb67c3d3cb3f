/** The judge of a plan. It tries all possible loads. */
import { equal, holds, stringify } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/shard-directory/stub.ts";

function* shares(total: number, parts: number): Generator<number[]> {
  if (parts === 1) return yield [total];
  for (let first = 0; first <= total; first += 1) {
    for (const rest of shares(total - first, parts - 1)) yield [first, ...rest];
  }
}

function spreadOf(loads: number[]): number {
  return Math.max(...loads) - Math.min(...loads);
}

export function judgePlan(directory: Stub.ShardDirectory, active: readonly string[]): void {
  const before = structuredClone(directory.chunks());
  const plan = directory.plan();
  const label = `the plan ${stringify(plan)}`;
  equal(directory.chunks(), before, "the chunks after plan()");
  if (active.length === 0) return equal(plan, [], "the plan without an active shard");

  const targets = new Map(plan.map(({ chunk, to }) => [chunk, to]));
  const resting = before.filter(({ movingTo }) => movingTo === null);
  const moved = resting.filter(({ from, shard }) => targets.has(from) || !active.includes(shard));
  equal(
    plan.map(({ chunk, from }) => ({ chunk, from })),
    moved.map(({ from, shard }) => ({ chunk: from, from: shard })),
    "the planned chunks: resting ones in order, with all those on draining shards",
  );
  for (const move of plan) {
    const isAllowed = active.includes(move.to) && move.to !== move.from;
    holds(isAllowed, "a planned move", "to another active shard", stringify(move));
  }

  const count = (names: unknown[]): number[] =>
    active.map((it) => names.filter((name) => name === it).length);
  const owned = count(resting.map(({ shard }) => shard));
  const incoming = count(before.map(({ movingTo }) => movingTo));
  const [best] = [...shares(resting.length, active.length)]
    .map((share) => ({
      spread: spreadOf(share.map((n, i) => n + incoming[i]!)),
      moves: share.reduce((sum, n, i) => sum + Math.max(0, n - owned[i]!), 0),
    }))
    .sort((a, b) => a.spread - b.spread || a.moves - b.moves);
  const loads = count(before.map((it) => it.movingTo ?? targets.get(it.from) ?? it.shard));
  equal(spreadOf(loads), best!.spread, `highest minus lowest load after ${label}`);
  if (best!.spread <= 1) equal(plan.length, best!.moves, `the number of moves in ${label}`);

  for (const move of plan) {
    directory.beginMove(move);
    directory.commitMove(move.chunk);
  }
  equal(directory.plan(), [], `the next plan after ${label}`);
}
