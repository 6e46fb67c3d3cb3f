import { TrieMap } from "mnemonist";
import type * as Stub from "../../../../../katas/case-studies/typeahead/stub.ts";

export const note = "a trie without ranking: we pick the best k of all its matches; folds no text";

export class Typeahead {
  readonly #trie = new TrieMap<string, number>();

  record(text: string, delta = 1): void {
    this.#trie.update(text, (weight = 0) => weight + delta);
  }

  suggest(prefix: string, k: number): Stub.Suggestion[] {
    const best: Stub.Suggestion[] = [];
    for (const [text, weight] of this.#trie.find(prefix)) {
      if (best.length === k && weight <= best[k - 1]!.weight) continue;
      best.splice(best.findLastIndex((it) => it.weight >= weight) + 1, 0, { text, weight });
      best.length = Math.min(best.length, k);
    }
    return best;
  }
}
