/** The model of `weighted-round-robin`: a table of weights and a tally of picks. */
import { equal, fail, stringify } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/weighted-round-robin/stub.ts";
import { judgePicks, unlessAmong, withPicks } from "../pools/picks.ts";
import type { Referee } from "../pools/referee.ts";
import type { Entry, Setup } from "./inputs.ts";

/** Counts picks against weights that do not change. */
export class Tally {
  readonly total: number;
  readonly positive: ReadonlyMap<string, number>;
  readonly #counts = new Map<string, number>();
  #picks = 0;

  constructor(weights: Iterable<Entry>) {
    this.positive = new Map([...weights].filter(([, weight]) => weight > 0));
    this.total = [...this.positive.values()].reduce((sum, weight) => sum + weight, 0);
  }

  count(picked: string): void {
    this.#picks += 1;
    this.#counts.set(picked, this.#of(picked) + 1);
  }

  /** Rule 1, at the end of a cycle. */
  checkExact(): void {
    if (this.#picks % this.total > 0) return;
    for (const id of this.positive.keys()) {
      if (this.#of(id) !== this.#share(id)) this.#fail(id, String(this.#share(id)));
    }
  }

  /** Rule 2, for the one that was picked. */
  checkNotAhead(id: string): void {
    const most = this.#share(id) + 1;
    if (this.#of(id) >= most) this.#fail(id, `less than ${most.toFixed(2)}`);
  }

  /** Rule 3, for all. */
  checkNotBehind(): void {
    const allowed = 1 + Math.log(this.positive.size);
    for (const id of this.positive.keys()) {
      const least = this.#share(id) - allowed;
      if (this.#of(id) < least - 1e-9) this.#fail(id, `at least ${least.toFixed(2)}`);
    }
  }

  #of(id: string): number {
    return this.#counts.get(id) ?? 0;
  }

  #share(id: string): number {
    return (this.#picks * (this.positive.get(id) ?? 0)) / this.total;
  }

  #fail(id: string, expected: string): void {
    const from = `${this.#picks} picks from ${stringify([...this.positive])}`;
    fail(`the picks of ${stringify(id)}, in ${from}`, expected, String(this.#of(id)));
  }
}

/** Judges `remove` and `size` by a table of weights, and the picks since the last change by a tally. */
export const byTheRules: Referee<Setup> = ({ backends }) => {
  const weights = new Map(backends);
  let tally: Tally | undefined;
  return (step, answer) => {
    const [id, weight] = step.args as [string, number];
    const before = weights.get(id) ?? 0;
    if (step.method === "set") weights.set(id, weight);
    if (step.method === "remove") equal(answer, weights.delete(id), "");
    if (step.method === "size") equal(answer, weights.size, "");
    if (before !== (weights.get(id) ?? 0)) tally = undefined;
    judgePicks(step, answer, (picked) => {
      tally ??= new Tally(weights);
      if (!tally.positive.has(picked)) return unlessAmong([...tally.positive.keys()], picked);
      tally.count(picked);
      tally.checkNotAhead(picked);
      tally.checkExact();
      return undefined;
    });
  };
};

/**
 * Picks from a second pool of the subject, which is spared all that must leave no trace: repeated IDs,
 * picks before the last change, and no-op calls after it.
 */
export function twinOf(Pool: typeof Stub.WeightedRoundRobin, { backends }: Setup): object {
  const weights = new Map(backends);
  const history: ((pool: Stub.WeightedRoundRobin) => unknown)[] = [];
  let twin = new Pool([...weights]);
  const record = (id: string, weight: number, write: (typeof history)[number]): void => {
    history.push(write);
    if (weight === (weights.get(id) ?? 0)) return;
    twin = new Pool([...new Map(backends)]);
    for (const past of history) past(twin);
  };
  const spared = {
    get size() {
      return weights.size;
    },
    set: (id: string, weight: number) => {
      record(id, weight, (pool) => pool.set(id, weight));
      weights.set(id, weight);
    },
    remove: (id: string) => {
      record(id, 0, (pool) => pool.remove(id));
      return weights.delete(id);
    },
    pick: () => twin.pick(),
  };
  return withPicks(spared);
}
