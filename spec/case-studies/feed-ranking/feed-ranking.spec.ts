/** Judges `feed-ranking` by the rules in katas/case-studies/feed-ranking/README.md. */
import fc from "fast-check";
import {
  arg,
  awkward,
  call,
  callAt,
  close,
  construct,
  defineSpec,
  equal,
  scripts,
  type Step,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/case-studies/feed-ranking/stub.ts";
import { varietyCases, authorCases } from "./cases.ts";

type Setup = Omit<Stub.RankerOptions, "clock">;

const usual: Setup = { affinityHalfLifeMs: 20, postHalfLifeMs: 10, maxRun: 9 };
const author = arg.key(["a", "b", "c"]);
const PAGES = [
  ["a*3@0", "b*5@0"],
  ["a*7@20", "b*1@0", "c*5@13"],
  ["a*1@-50", "b*3@1", "a*1@0", "a*1@-5"],
  ["a*9@99999", "b*1@88888", "c*1@88888"],
  ["a*90@0", "a*80@0", "a*70@0", "a*60@0", "b*1@3"],
  ["c*1@7", "b*11@2", "b*13@2", "b*17@2", "a*50@1", "a*60@1", "a*70@1", "a*80@1", "a*90@1"],
  [],
];
/** The weights are different odd primes, halved, so that no two scores differ only by rounding. */
const anyPage = fc
  .uniqueArray(
    fc.tuple(
      fc.constantFrom("a", "b", "a", "A"),
      fc.constantFrom(3, 5, 7, 11, 13, 17, 19, 23, 29, 97),
      fc.integer({ min: -5, max: 60 }),
    ),
    { selector: ([, prime]) => prime },
  )
  .map((posts) => posts.map(([name, prime, ageMs]) => `${name}*${prime / 2}@${ageMs}`));
/** Scores that are tiny, close or 0. */
const closeCalls = [
  ["a*1@700", "b*9@701"],
  ["a*1@9000", "b*9@9001"],
  ["a*10000001@0", "b*10000003@0"],
  ["a*1@0", "a*1@1", "b*1@90000"],
].map((page) => ({ setup: { ...usual, maxRun: 1 }, steps: [callAt(0, "rank", page, 9)] }));
const mixed = scripts<Setup>({
  setup: {
    affinityHalfLifeMs: arg.integer(1, 2 ** 40, [20, 7]),
    postHalfLifeMs: arg.wide([10, 1, 33], fc.constantFrom(2, 7, 49, 3_600_000, 2 ** 32 + 1)),
    maxRun: arg.wide([2, 1, 3], awkward.count(1, 8)),
  },
  writes: { interact: [5, author, arg.integer(1, 2 ** 33, [1, 4])] },
  reads: { affinity: [2, author], rank: [3, arg.wide(PAGES, anyPage), [9, 1, 2, 3]] },
  gapsMs: [0, 20, 1, 45],
  historySteps: 600,
  maxSize: 300,
});
const crowd = {
  setup: usual,
  steps: [
    callAt(
      0,
      "rank",
      Array.from({ length: 300 }, (_, i) => `${i < 20 ? "b" : "a"}*${i + 1}@0`),
      300,
    ),
  ],
};

function postOf(id: string, nowMs: number): Stub.Post {
  const [name, weight, ageMs] = id.split(/[*@]/);
  return { id, author: name!, weight: Number(weight), createdAtMs: nowMs - Number(ageMs) };
}

/** Keeps every interaction, and applies the rules literally. */
function referee({
  affinityHalfLifeMs,
  postHalfLifeMs,
  maxRun,
}: Setup): (step: Step, answer: unknown) => void {
  const log = new Map<unknown, [strength: number, atMs: number][]>();
  return ({ method, args: [first, second], atMs = 0 }, answer) => {
    const affinity = (name: unknown): number =>
      (log.get(name) ?? []).reduce(
        (sum, [strength, thenMs]) => sum + strength / 2 ** ((atMs - thenMs) / affinityHalfLifeMs),
        1,
      );
    if (method === "interact") log.set(first, [...(log.get(first) ?? []), [Number(second), atMs]]);
    if (method === "affinity") close(Number(answer), affinity(first), "the affinity", 1e-9);
    if (method !== "rank") return;
    let left = (first as string[])
      .map((id) => {
        const post = postOf(id, 0);
        return {
          ...post,
          score:
            affinity(post.author) *
            post.weight *
            2 ** Math.min(0, post.createdAtMs / postHalfLifeMs),
        };
      })
      .sort((x, y) => y.score - x.score || y.createdAtMs - x.createdAtMs);
    const dependsOnRounding = left.some(
      (x, i) =>
        i > 0 && x.author !== left[i - 1]!.author && x.score > left[i - 1]!.score * (1 - 1e-8),
    );
    if (dependsOnRounding) return;
    const feed: Stub.Post[] = [];
    const isAllowed = (post: Stub.Post): boolean =>
      feed.slice(-maxRun).filter((above) => above.author === post.author).length < maxRun;
    while (left.length > 0) {
      feed.push(left.find(isAllowed) ?? left[0]!);
      left = left.filter((post) => post !== feed.at(-1));
    }
    equal(
      answer,
      feed.slice(0, Number(second)).map(({ id }) => id),
      "the feed",
    );
  };
}

defineSpec<typeof Stub>("feed-ranking", ({ FeedRanker }, check) => {
  const ranker = system(
    { FeedRanker },
    (it, setup: Setup, { clock }) => {
      const made = new it.FeedRanker({ ...setup, clock });
      return withSteps(made, {
        rank: (ids: string[], count: number) =>
          made.rank(
            ids.map((id) => postOf(id, clock.now())),
            count,
          ),
      });
    },
    { ignores: ["interact"] },
  );
  const judged = ranker.refereedBy(referee);
  const options = { ...usual, clock: { now: () => 0 } };

  check.referee(
    "affinity-fades",
    {
      claim: "affinity is 1 plus the decayed sum of all interactions",
      rule: 1,
      points: 25,
      runs: 40,
      cases: authorCases({ FeedRanker }),
    },
    mixed.only("interact", "affinity"),
    judged,
  );
  check.referee(
    "best-first",
    {
      claim: "posts are ordered by their current score, then by age",
      rule: [2, 3],
      points: 25,
      runs: 60,
    },
    mixed.only("interact", "rank").with({ setup: { maxRun: [9] } }),
    judged,
  );
  check.referee(
    "variety",
    {
      claim: "a post that would make a run too long moves down",
      rule: 4,
      points: 25,
      runs: 60,
      cases: varietyCases({ FeedRanker }),
    },
    mixed.only("interact", "rank").with({ stories: [crowd, ...closeCalls] }),
    judged,
  );
  check.referee(
    "matches-model",
    {
      claim: "every answer follows from the whole log of interactions",
      rule: [1, 2, 3, 4],
      points: 16,
      runs: 40,
    },
    mixed,
    judged,
  );
  check.referee(
    "odd-authors",
    { claim: "any string is an author", rule: 7, points: 3, runs: 30, polish: true },
    mixed.with({ hostileKeys: true }),
    judged,
  );
  check.refuses(
    "bad-input",
    { claim: "a bad number is a RangeError and changes nothing", rule: 6, points: 3, polish: true },
    {
      given: () => ({ FeedRanker }),
      RangeError: Object.keys(usual).flatMap((name) =>
        [0, 1.5].map((bad) => construct("FeedRanker", { ...options, [name]: bad })),
      ),
    },
    {
      given: () => new FeedRanker(options),
      unchanged: (made) => made.affinity("a"),
      RangeError: [0, 1.5, Number.NaN].flatMap((bad) => [
        call("interact", "a", bad),
        call("rank", [], bad),
      ]),
    },
  );
  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a ranker", rule: 7, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    ranker,
  );
});
