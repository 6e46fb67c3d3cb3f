/** Properties of `trending-topics`. Rule numbers refer to its README.md. */
import {
  call,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  stringify,
  system,
  upTo,
  verbatim,
  withSteps,
} from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/trending-topics/stub.ts";
import * as inputs from "./inputs.ts";
import { NaiveTrends } from "./model.ts";

const CLOCK = { ...verbatim("clock"), now: (): number => 0 };

defineSpec<typeof Stub>("trending-topics", ({ TrendingTopics, normalizeTopic }, check) => {
  const counter = system(
    { TrendingTopics },
    (it, setup: inputs.Setup, { clock }) => new it.TrendingTopics({ ...setup, clock }),
    { ignores: ["record"] },
  );
  const likeNaive = counter.against({ TrendingTopics: NaiveTrends });
  const create = (
    changes: Partial<inputs.Setup>,
    clock = new VirtualClock(),
  ): Stub.TrendingTopics => new TrendingTopics({ ...inputs.USUAL, ...changes, clock });
  const normalizes = ([raw, topic]: [string, string | null]): void =>
    equal(normalizeTopic(raw), topic, `normalizeTopic(${stringify(raw)})`);

  check.vector(
    "normalizes",
    { claim: "every spelling of a topic normalizes to that topic", rule: 1, points: 5 },
    [...inputs.SPELLINGS, ...inputs.NEAR_SPELLINGS],
    normalizes,
  );

  check.model(
    "slot-borders",
    { claim: "a mention counts from the next slot, for one window", rule: 3, points: 15, runs: 20 },
    inputs.borders,
    likeNaive,
  );

  check.model(
    "matches-model",
    { claim: "reads match a count of all mentions", rule: [3, 4, 5, 6], points: 30, runs: 40 },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "ties",
    { claim: "equal counts are ordered by previous, then by topic", rule: 5, points: 10, runs: 30 },
    inputs.tied,
    likeNaive,
  );

  check.model(
    "spellings-count-together",
    { claim: "record and countOf normalize once, and ignore null", rule: 2, points: 8, runs: 30 },
    inputs.spelled,
    likeNaive,
  );

  check.model(
    "pauses",
    {
      claim: "after any pause, it is as if someone had kept asking",
      rule: [4, 6],
      points: 15,
      runs: 50,
    },
    inputs.pauses,
    likeNaive,
  );

  check.vector(
    "many-topics",
    {
      claim: "a slot may hold any number of topics",
      rule: 5,
      points: 5,
      cases: {
        "12,000 topics of one slot are all listed, and then leave the window together": () => {
          const clock = new VirtualClock();
          const trends = create({ k: 20_000 }, clock);
          for (const i of upTo(12_000)) trends.record(`t${i}`, 12_000 - i);
          clock.set(10);
          equal(trends.top().length, 12_000, "the length of top() at 10 ms");
          clock.set(40);
          equal(trends.countOf("t11999"), 0, 'countOf("t11999") at 40 ms');
          equal(trends.top().length, 0, "the length of top() at 40 ms");
        },
      },
    },
    [{ topics: 130_000 }],
    ({ topics }) => {
      const clock = new VirtualClock();
      const trends = create({ k: 1 }, clock);
      for (let i = 0; i < topics; i += 1) trends.record(`t${i}`, i + 1);
      clock.set(10);
      const best = { topic: `t${topics - 1}`, count: topics, previous: 0 };
      equal(
        trends.top(),
        [best],
        'top() with k = 1, one slot after record("t" + i, i + 1) for each i',
      );
      equal(trends.countOf("t0"), 1, 'countOf("t0")');
    },
  );

  check.model(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 7, points: 2, runs: 20, polish: true },
    inputs.backward,
    likeNaive,
  );

  check.model(
    "odd-topics",
    { claim: "no topic is special", rule: 11, points: 2, runs: 15, polish: true },
    inputs.oddTopics,
    likeNaive,
  );

  check.vector(
    "long-topics",
    { claim: "a topic has at most 100 code points", rule: 11, points: 2, polish: true },
    inputs.LONG_SPELLINGS,
    normalizes,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change trends", rule: 7, points: 3, runs: 15, polish: true },
    inputs.tied,
    counter,
  );

  const any = [1, Infinity] as const;
  const badSetups = [
    ...Object.keys(inputs.USUAL).flatMap((name) =>
      notIntegersIn(...any).map((it) => ({ [name]: it })),
    ),
    { refreshMs: 7 },
    { refreshMs: 60 },
  ];
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and counts nothing", rule: 8, points: 3, polish: true },
    {
      given: () => ({ TrendingTopics }),
      RangeError: badSetups.map((it) =>
        construct("TrendingTopics", { ...inputs.USUAL, ...it, clock: CLOCK }),
      ),
    },
    {
      given: () => {
        const clock = new VirtualClock();
        return withSteps(create({}, clock), { nextSlot: () => clock.advance(10) });
      },
      unchanged: (trends) => {
        trends.nextSlot();
        return trends.countOf("a");
      },
      RangeError: ["a", "#"].flatMap((raw) =>
        notIntegersIn(...any).map((times) => call("record", raw, times)),
      ),
    },
  );
});
