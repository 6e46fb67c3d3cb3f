/** The naive leaderboard: players in the order they reached their scores, sorted for every list. */
import type { Standing } from "../../../katas/case-studies/leaderboard/stub.ts";

export class NaiveBoard {
  readonly #scores = new Map<string, number>();

  get size(): number {
    return this.#scores.size;
  }

  set(player: string, score: number): void {
    if (this.#scores.get(player) !== score) this.#scores.delete(player);
    this.#scores.set(player, score);
  }

  add(player: string, points: number): number {
    this.set(player, (this.#scores.get(player) ?? 0) + points);
    return this.#scores.get(player)!;
  }

  remove(player: string): boolean {
    return this.#scores.delete(player);
  }

  rank(player: string): number | null {
    return this.around(player, 0)[0]?.rank ?? null;
  }

  top(count: number): Standing[] {
    const sorted = [...this.#scores].sort((a, b) => b[1] - a[1]);
    let rank = 0;
    return sorted.slice(0, count).map(([player, score], i) => {
      if (score !== sorted[i - 1]?.[1]) rank = i + 1;
      return { rank, player, score };
    });
  }

  around(player: string, each: number): Standing[] {
    const all = this.top(Infinity);
    const at = all.findIndex((standing) => standing.player === player);
    return all.filter((_, i) => at >= 0 && Math.abs(i - at) <= each);
  }
}
