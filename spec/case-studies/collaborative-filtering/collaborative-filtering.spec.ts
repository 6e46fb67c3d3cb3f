/** Judges `collaborative-filtering` by the rules in katas/case-studies/collaborative-filtering/README.md. */
import {
  arg,
  awkward,
  call,
  close,
  construct,
  defineSpec,
  equal,
  holds,
  scripts,
  type Step,
  stringify,
  system,
} from "kata/harness";
import type * as Stub from "../../../katas/case-studies/collaborative-filtering/stub.ts";
import { crowdCases } from "./cases.ts";

const user = arg.key(["ann", "bob", "cy"]);
const item = arg.wide(arg.oneOf(["w", "x", "y", "z"], ["", "10"]), awkward.key());
const mixed = scripts<Stub.RecommenderOptions>({
  setup: { minCommon: arg.wide([1, 2], awkward.count(1, 5)) },
  writes: { like: [9, user, item], unlike: [2, user, item] },
  reads: {
    similarity: [3, item, item],
    recommend: [3, user, arg.wide([9, 1, 2], awkward.count(1, 1e9))],
  },
  maxSize: 300,
});

/** Each text is one user's likes, a letter for each item. They favor a niche item, a sum, and neither. */
const stories = [
  ["w", "wxy", "wx", ...Array.from({ length: 5 }, () => "x")],
  ["wx", "wy", "xy", "wz", "w", "x"],
  ["w", ...Array.from({ length: 300 }, (_, i) => `w${String.fromCharCode(256 + i)}`)],
].map((lists) => ({
  setup: { minCommon: 1 },
  steps: [
    ...lists.flatMap((list, i) => Array.from(list, (name) => call("like", `u${i}`, name))),
    call("recommend", "u0", 1),
    call("recommend", "u0", 999),
  ],
}));

/** u0 likes a and b. Their common fans with x and y lie on both sides of each `minCommon`. */
const thresholds = [1, 2, 3, 4, 5].map((minCommon) => ({
  setup: { minCommon },
  steps: [
    ...["ab", "by", ...Array.from({ length: 4 }, () => ["ax", "ay"]).flat()].flatMap((list, i) =>
      Array.from(list, (name) => call("like", `u${i}`, name)),
    ),
    call("recommend", "u0", 2),
  ],
}));

/** Intersects the sets of fans for every answer. */
function referee({ minCommon }: Stub.RecommenderOptions): (step: Step, answer: unknown) => void {
  const fans = new Map<unknown, unknown[]>();
  const fansOf = (name: unknown): unknown[] => fans.get(name) ?? [];
  const cosine = (a: unknown, b: unknown): number => {
    const common = fansOf(a).filter((fan) => fansOf(b).includes(fan)).length;
    return common < minCommon ? 0 : common / Math.sqrt(fansOf(a).length * fansOf(b).length);
  };
  return ({ method, args: [first, second] }, answer) => {
    const others = fansOf(second).filter((fan) => fan !== first);
    if (method === "like") fans.set(second, [...others, first]);
    if (method === "unlike") fans.set(second, others);
    if (method === "similarity" && first !== second)
      close(Number(answer), cosine(first, second), "the similarity", 1e-9);
    if (method !== "recommend") return;
    const liked = [...fans.keys()].filter((name) => fansOf(name).includes(first));
    const score = (name: unknown): number =>
      liked.includes(name) ? 0 : liked.reduce<number>((sum, own) => sum + cosine(own, name), 0);
    const best = [...fans.keys()]
      .filter(score)
      .sort((a, b) => score(b) - score(a))
      .slice(0, Number(second));
    const got = answer as string[];
    const shown = (names: unknown[]): string =>
      names
        .map(
          (name) =>
            `${stringify(name)} (${liked.includes(name) ? "already liked" : score(name).toFixed(3)})`,
        )
        .join(", ") || "nothing";
    holds(
      got.length === best.length &&
        got.every((name, i) => Math.abs(score(name) - score(best[i])) < 1e-8),
      "the items, with their true scores",
      shown(best),
      shown(got),
    );
    equal(got, [...new Set(got)], "the items, each once");
  };
}

defineSpec<typeof Stub>("collaborative-filtering", ({ Recommender }, check) => {
  const films = system(
    { Recommender },
    (it, setup: Stub.RecommenderOptions) => new it.Recommender({ ...setup }),
    { ignores: ["like", "unlike"] },
  );
  const judged = films.refereedBy(referee);

  check.referee(
    "cosine",
    {
      claim: "similarity is the common fans, relative to the fans of both items",
      rule: [1, 2],
      points: 30,
    },
    mixed.only("like", "similarity"),
    judged,
  );
  check.referee(
    "best-unseen",
    {
      claim: "the unseen items with the highest sums of similarities come first",
      rule: 3,
      points: 35,
      cases: crowdCases({ Recommender }),
    },
    mixed.only("like", "recommend").with({ stories: [...stories, ...thresholds] }),
    judged,
  );
  check.referee(
    "matches-model",
    {
      claim: "every answer depends only on the current likes",
      rule: [1, 2, 3],
      points: 26,
      swarmRuns: 80,
    },
    mixed,
    judged,
  );
  check.referee(
    "odd-names",
    { claim: "any string is a user or an item", rule: 7, points: 3, runs: 40, polish: true },
    mixed.with({
      hostileKeys: true,
      writes: { like: [9, user, ["w", "__proto__", "constructor", "w:x"]] },
    }),
    judged,
  );
  check.refuses(
    "bad-input",
    { claim: "a bad number is a RangeError", rule: 6, points: 3, polish: true },
    {
      given: () => ({ Recommender }),
      RangeError: [0, 1.5].map((minCommon) => construct("Recommender", { minCommon })),
    },
    {
      given: () => new Recommender({ minCommon: 1 }),
      RangeError: [0, 1.5, Number.NaN].map((count) => call("recommend", "ann", count)),
    },
  );
  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a recommender", rule: 7, points: 3, runs: 25, polish: true },
    mixed.withoutSweep(),
    films,
  );
});
