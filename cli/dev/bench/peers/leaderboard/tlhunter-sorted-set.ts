import SortedSet from "tlhunter-sorted-set";
import type { Standing } from "../../../../../katas/case-studies/leaderboard/stub.ts";

export const note = "a skip list like Redis's; orders ties by name, and they do not share a rank";

export class Leaderboard {
  /** Sorts in ascending order, so it holds negated scores. */
  readonly #set = new SortedSet();

  set(player: string, score: number): void {
    this.#set.add(player, -score);
  }

  add(player: string, points: number): number {
    return -this.#set.incrBy(-points, player);
  }

  rank(player: string): number {
    return this.#set.rank(player) + 1;
  }

  top(count: number): Standing[] {
    return this.#list(0, count - 1);
  }

  around(player: string, each: number): Standing[] {
    const position = this.#set.rank(player);
    return this.#list(Math.max(0, position - each), position + each);
  }

  #list(first: number, last: number): Standing[] {
    const pairs: [string, number][] = this.#set.range(first, last, { withScores: true });
    return pairs.map(([player, score], i) => ({ rank: first + i + 1, player, score: -score }));
  }
}
