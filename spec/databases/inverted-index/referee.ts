/** Judges the answers of `inverted-index` by scanning every document. */
import { close, equal, holds, type Step, stringify } from "kata/harness";
import type * as Stub from "../../../katas/databases/inverted-index/stub.ts";

type Docs = Map<string, readonly string[]>;

export function referee(options: Stub.InvertedIndexOptions): (step: Step, answer: unknown) => void {
  const docs: Docs = new Map();
  return ({ method, args }, answer) => {
    const [first, second] = args as [string, unknown];
    if (method === "add") docs.set(first, tokensOf(second as string));
    else if (method === "remove") equal(answer, docs.delete(first), "");
    else if (method === "size") equal(answer, docs.size, "");
    else if (method === "match") equal(answer, matchesOf(docs, first), "");
    else {
      const scores = scoresOf(docs, tokensOf(first), options);
      judgeHits(answer as Stub.SearchHit[], scores, (second as number | undefined) ?? 10);
    }
  };
}

export function tokensOf(text: string): string[] {
  const lowered = text.normalize("NFKC").toLowerCase();
  return lowered.split(/[^\p{L}\p{M}\p{N}]/u).filter((token) => token !== "");
}

function matchesOf(docs: Docs, query: string): string[] {
  const spaced = (tokens: readonly string[]): string => ` ${tokens.join(" ")} `;
  let ids = [...docs.keys()].sort();
  for (const item of query.match(/-?"[^"]*"?|\S+/g) ?? []) {
    const phrase = spaced(tokensOf(item));
    if (phrase.trim() === "") continue;
    ids = ids.filter((id) => spaced(docs.get(id)!).includes(phrase) !== item.startsWith("-"));
  }
  return ids;
}

function scoresOf(
  docs: Docs,
  query: readonly string[],
  { k1 = 1.2, b = 0.75 }: Stub.InvertedIndexOptions,
): Map<string, number> {
  const all = [...docs.values()];
  const average = all.reduce((sum, { length }) => sum + length, 0) / all.length;
  const scores = new Map<string, number>();
  for (const token of new Set(query)) {
    const df = all.filter((doc) => doc.includes(token)).length;
    const idf = Math.log1p((all.length - df + 0.5) / (df + 0.5));
    for (const [id, doc] of docs) {
      const tf = doc.filter((one) => one === token).length;
      if (tf === 0) continue;
      const part = (idf * tf * (k1 + 1)) / (tf + k1 * (1 - b + (b * doc.length) / average));
      scores.set(id, (scores.get(id) ?? 0) + part);
    }
  }
  return scores;
}

function judgeHits(hits: Stub.SearchHit[], scores: Map<string, number>, limit: number): void {
  equal(hits.length, Math.min(limit, scores.size), "the number of hits");
  const best = [...scores.values()].sort((x, y) => y - x);
  for (const [i, { id, score }] of hits.entries()) {
    holds(scores.has(id), `hit ${i + 1}`, "has a token of the query", `${stringify(id)} has none`);
    close(score, scores.get(id)!, `the score of ${stringify(id)}`);
    close(score, best[i]!, `the score in place ${i + 1}`, 3e-9);
    const before = hits[i - 1];
    if (before === undefined || before.score > score || (before.score === score && before.id < id))
      continue;
    holds(false, "the order", "by descending score, then by ID", stringify([before, hits[i]]));
  }
  equal(new Set(hits.map(({ id }) => id)).size, hits.length, "distinct IDs");
}
