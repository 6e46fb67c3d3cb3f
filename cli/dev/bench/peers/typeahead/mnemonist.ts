import { TrieMap } from "mnemonist";
import type * as Stub from "../../../../../katas/case-studies/typeahead/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "a trie without ranking: we pick the best k of all its matches; folds no text";

const LETTERS = "etaoinsr";
/** Distinct texts of eight letters: an odd factor permutes the numbers below 2^24. */
const texts = Array.from({ length: 10_000 }, (_, i) => {
  const bits = Math.imul(i, 0x9e3779b1);
  return Array.from({ length: 8 }, (_, at) => LETTERS[(bits >>> (21 - 3 * at)) & 7]).join("");
});

class Peer {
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

type Box = Pick<Stub.Typeahead, "record" | "suggest">;

function contest(id: string, what: string, job: (box: Box, i: number) => unknown) {
  const run = (box: Box) => {
    for (const [rank, text] of texts.entries()) box.record(text, Math.ceil(1e6 / (rank + 1)));
    let next = 0;
    return () => {
      for (let i = 0; i < 50; i += 1) job(box, (next = (next + 1) % texts.length));
    };
  };
  return {
    id,
    what: `${what}, among 10,000 texts`,
    reference: ({ Typeahead }) => run(new Typeahead()),
    peer: () => run(new Peer()),
  } satisfies Contest<typeof Stub>;
}

export const contests = [
  contest("record", "50 weights raised by one", (box, i) => box.record(texts[i]!)),
  contest("suggest", "50 top-10 lists for prefixes of 1–4 letters", (box, i) =>
    box.suggest(texts[i]!.slice(0, 1 + (i % 4)), 10),
  ),
];
