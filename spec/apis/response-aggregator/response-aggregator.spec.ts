/** Judges `response-aggregator` by the rules in katas/apis/response-aggregator/README.md. */
import fc from "fast-check";
import { defineSpec, equal } from "kata/harness";
import { play } from "kata/harness/async";
import type * as Stub from "../../../katas/apis/response-aggregator/stub.ts";
import { errorCases } from "./cases.ts";
import { judge } from "./judge.ts";
import { screens, type Service } from "./screens.ts";

type Choices = Parameters<typeof screens>[0];

const calm: Choices = {
  outcomes: ["resolves"],
  fallbacks: [undefined],
  timeoutsMs: [800],
  deadlinesMs: [9_050],
};
const rough: Choices = {
  ...calm,
  outcomes: ["resolves", "resolves", "rejects"],
  fallbacks: [undefined, "none", null],
  timeoutsMs: [800, 200],
};
const service = (name: string, changes: Partial<Service>): Service => ({
  name,
  needs: [],
  timeoutMs: 800,
  takesMs: 100,
  outcome: "resolves",
  ...changes,
});
const pinned = (deadlineMs: number, parts: Service[]): ReturnType<typeof screens> =>
  fc.constant({ deadlineMs, parts });
const chain = Array.from({ length: 300 }, (_, i) =>
  service(`p${i}`, {
    takesMs: 6e4,
    timeoutMs: 9e4,
    fallback: 0,
    needs: i > 0 ? [`p${i - 1}`] : [],
  }),
);
const behindFallback = [service("a", { fallback: 0 }), service("b", { needs: ["a"], fallback: 0 })];

defineSpec<typeof Stub>("response-aggregator", (subject, check) => {
  const { aggregate } = subject;

  check.property(
    "starts-early",
    {
      claim: "a part starts as soon as its needs have values",
      rule: [1, 4],
      points: 22,
      once: [
        pinned(950, [
          service("a", {}),
          service("10", {}),
          service("9", { needs: ["a", "10", "a"] }),
        ]),
      ],
    },
    screens(calm),
    async (screen) => await judge(subject, screen),
  );
  check.property(
    "falls-back",
    {
      claim: "a failed or slow optional part falls back",
      rule: [2, 3],
      points: 20,
      cases: errorCases(subject),
      runs: 60,
    },
    screens({ ...rough, outcomes: [...rough.outcomes, "throws"], fallbacks: ["none", null, 0] }),
    async (screen) => await judge(subject, screen),
  );
  check.property(
    "fails-fast",
    {
      claim: "the call rejects as soon as a required part fails",
      rule: [2, 4],
      points: 15,
      runs: 60,
      once: [pinned(50, [service("a", { outcome: "throws" })])],
    },
    screens(rough),
    async (screen) => await judge(subject, screen),
  );
  check.property(
    "meets-deadline",
    {
      claim: "at the deadline, every unfinished part fails",
      rule: 5,
      points: 17,
      once: [pinned(299.5 * 6e4, chain)],
    },
    screens({ ...rough, outcomes: ["resolves"], deadlinesMs: [150, 450, 1] }),
    async (screen) => await judge(subject, screen),
  );
  check.property(
    "cleans-up",
    {
      claim: "useless loads are aborted or never started, and no timer is left",
      rule: [5, 6],
      points: 17,
      once: [
        pinned(50, behindFallback),
        pinned(950, [...behindFallback, service("c", { timeoutMs: 1 })]),
      ],
    },
    screens({ ...rough, deadlinesMs: [9_050, 450] }),
    async (screen) => await judge(subject, screen, true),
  );

  check.vector(
    "separate-calls",
    { claim: "overlapping calls with the same parts get their own results", rule: 6, points: 5 },
    [{ calls: 2 }],
    async ({ calls: count }) => {
      const { all } = await play(({ calls, scheduler }) => {
        let loads = 0;
        const parts: Stub.Part[] = [
          {
            name: "a",
            needs: [],
            timeoutMs: 9,
            fallback: 0,
            load: () => (++loads === 1 ? new Promise(() => {}) : Promise.resolve(1)),
          },
        ];
        for (let i = 0; i < count; i += 1)
          void calls.start("aggregate", () => aggregate([...parts], { scheduler, deadlineMs: 50 }));
      });
      equal(
        all.map(({ value }) => value),
        [
          { data: { a: 0 }, degraded: ["a"] },
          { data: { a: 1 }, degraded: [] },
        ],
        "the pages, if only the first load hangs",
      );
    },
  );

  const bad: { deadlineMs?: number; secondPart?: Partial<Stub.Part> }[] = [
    ...[0, 1.5].flatMap((ms) => [{ deadlineMs: ms }, { secondPart: { timeoutMs: ms } }]),
    ...[{ name: "a" }, { needs: ["b"] }, { needs: ["a", "z"] }].map((secondPart) => ({
      secondPart,
    })),
  ];
  check.vector(
    "bad-input",
    {
      claim: "a bad time, name or need is refused before any load",
      rule: 7,
      points: 4,
      polish: true,
    },
    bad,
    async ({ deadlineMs = 50, secondPart }) => {
      let loads = 0;
      const part: Stub.Part = { name: "a", needs: [], timeoutMs: 9, load: async () => ++loads };
      const { all } = await play(({ calls, scheduler }) => {
        void calls.start("aggregate", () =>
          aggregate([part, { ...part, name: "b", ...secondPart }], { scheduler, deadlineMs }),
        );
      });
      equal(
        { error: (all[0]!.error as Error | undefined)?.name, loads },
        { error: "RangeError", loads: 0 },
        "the outcome",
      );
    },
  );
});
