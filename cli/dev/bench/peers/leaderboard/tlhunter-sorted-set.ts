import SortedSet from "tlhunter-sorted-set";

export const note = "a skip list like Redis's; orders ties by name, and they do not share a rank";

export class Leaderboard {
  /** Sorts in ascending order, so it holds negated scores. */
  readonly #set = new SortedSet();

  set(player: string, score: number): void {
    this.#set.add(player, -score);
  }

  rank(player: string): number {
    return this.#set.rank(player) + 1;
  }
}
