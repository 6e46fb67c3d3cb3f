/** Worked cases for `collaborative-filtering`: sizes and values that its generators do not reach. */
import { close, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/collaborative-filtering/stub.ts";

export function crowdCases({ Recommender }: Pick<typeof Stub, "Recommender">): WorkedCases {
  return {
    "1,100 fans of a each like another item, and only the last two the same one": () => {
      const films = new Recommender({ minCommon: 1 });
      for (const i of upTo(1_100))
        for (const item of ["a", `b${Math.min(i, 1_098)}`]) films.like(`u${i}`, item);
      films.like("ann", "a");
      const best = films.recommend("ann", 2_000);
      equal(
        [best[0], best.length],
        ["b1098", 1_099],
        "the best item for a new fan of a, and the number of items",
      );
    },
    "a has 12,000 fans; one is among the 1,101 fans of b and of d, and the 1,100 of c": () => {
      const films = new Recommender({ minCommon: 1 });
      for (const [item, fans] of Object.entries({ a: 12_000, b: 1_101, c: 1_100, d: 1_101 }))
        for (const i of upTo(fans)) films.like(i === 0 ? "ann" : `${item}${i}`, item);
      equal(films.recommend("a1", 1), ["c"], "the best item for another fan of a");
      close(
        films.similarity("a", "c"),
        1 / Math.sqrt(12_000 * 1_100),
        "the similarity of a and c",
        1e-9,
      );
    },
    "ann likes 300 items, and bob only the last of them and x": () => {
      const films = new Recommender({ minCommon: 1 });
      for (const i of upTo(300)) films.like("ann", `i${i}`);
      for (const item of ["i299", "x"]) films.like("bob", item);
      equal(films.recommend("ann", 9), ["x"], "the items for ann");
      equal(films.recommend("bob", 999).length, 299, "the number of items for bob");
      films.unlike("bob", "i299");
      films.like("bob", "i0");
      equal(
        films.recommend("ann", 9),
        ["x"],
        "the items for ann, once bob likes the first instead",
      );
    },
    "ann likes a and b; each has 60 closer neighbors than x, but only x is similar to both": () => {
      const films = new Recommender({ minCommon: 1 });
      for (const own of ["a", "b"]) {
        for (const i of upTo(60)) films.like(`fan of ${own}`, `${own}${i}`);
        for (const item of [own, "x"]) films.like(`fan of ${own}`, item);
        films.like("ann", own);
      }
      equal(films.recommend("ann", 1), ["x"], "the best item for ann");
    },
    "ann and bob like a, and bob swaps his other item between her requests": () => {
      const films = new Recommender({ minCommon: 1 });
      for (const user of ["ann", "bob"]) films.like(user, "a");
      for (const item of ["x", "y", "x"]) {
        films.like("bob", item);
        equal(films.recommend("ann", 9), [item], "the items for ann");
        films.unlike("bob", item);
      }
    },
  };
}
