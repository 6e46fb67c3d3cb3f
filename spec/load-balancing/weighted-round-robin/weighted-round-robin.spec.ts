/** Judges `weighted-round-robin` by the rules in katas/load-balancing/weighted-round-robin/README.md. */
import { call, construct, defineSpec, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/weighted-round-robin/stub.ts";
import { longRunCases } from "./cases.ts";
import { withPicks } from "../pools/picks.ts";
import { mixed, mostlyIdle, oddInput, pools, withNoOps, type Entry, type Setup } from "./inputs.ts";
import { byTheRules, Tally, twinOf } from "./model.ts";

defineSpec<typeof Stub>("weighted-round-robin", ({ WeightedRoundRobin }, check) => {
  const copyOf = (entries: readonly Entry[]): Entry[] =>
    entries.map(([id, weight]) => [id, weight]);
  const open = (read: (entries: Entry[]) => Iterable<Entry>) =>
    system(
      { WeightedRoundRobin },
      (it, { backends }: Setup) =>
        withPicks(new it.WeightedRoundRobin(backends && read(copyOf(backends)))),
      { ignores: ["set"] },
    );
  const pool = open((entries) => entries);
  const twin = (setup: Setup): object => twinOf(WeightedRoundRobin, setup);

  /** Runs `count` full cycles and judges each pick. */
  const cycles =
    (count: number, judge: (tally: Tally, id: string) => void) => (entries: Entry[]) => {
      const built = new WeightedRoundRobin(copyOf(entries));
      const tally = new Tally(entries);
      for (let picks = 0; picks < count * tally.total; picks += 1) {
        const id = built.pick() as string;
        tally.count(id);
        judge(tally, id);
      }
    };

  check.property(
    "exact-cycle-share",
    {
      claim: "every cycle picks each backend as many times as its weight",
      rule: [1, 4],
      points: 20,
      cases: longRunCases({ WeightedRoundRobin }),
      runs: 50,
    },
    pools,
    cycles(3, (tally) => tally.checkExact()),
  );

  check.property(
    "never-ahead-by-one",
    {
      claim: "no backend gets a whole pick ahead of its share",
      rule: [2, 4],
      points: 25,
      runs: 50,
    },
    pools,
    cycles(2, (tally, id) => tally.checkNotAhead(id)),
  );

  check.property(
    "never-far-behind",
    {
      claim: "no backend falls more than 1 + ln n picks behind its share",
      rule: 3,
      points: 10,
      runs: 50,
    },
    pools,
    cycles(2, (tally) => tally.checkNotBehind()),
  );

  check.referee(
    "change-restarts-count",
    {
      claim: "shares are exact and smooth from the last change on, in any mix of calls",
      rule: [1, 2, 5, 7],
      points: 20,
      runs: 50,
    },
    mixed,
    pool.refereedBy(byTheRules),
  );

  check.model(
    "leaves-no-trace",
    {
      claim:
        "a pool picks like one that is spared the picks before the last change and the no-ops after it",
      rule: [5, 6],
      points: 7,
      runs: 50,
    },
    withNoOps,
    pool.against(twin),
  );

  check.referee(
    "zero-and-empty",
    {
      claim: "backends of weight 0 are members but are never picked",
      rule: [5, 7],
      points: 8,
      runs: 50,
    },
    mostlyIdle,
    pool.refereedBy(byTheRules),
  );

  check.model(
    "odd-input",
    {
      claim:
        "the constructor takes an iterator and repeated IDs, and an ID may contain any characters",
      rule: 10,
      points: 3,
      runs: 25,
      polish: true,
    },
    oddInput,
    open((entries) => entries.values()).against(twin),
  );

  const build = (...backends: Entry[]) => construct("WeightedRoundRobin", backends);
  check.refuses(
    "bad-input",
    {
      claim: "a bad weight or an empty ID is refused and changes nothing",
      rule: 9,
      points: 4,
      polish: true,
    },
    {
      given: () => {
        const built = new WeightedRoundRobin(Object.entries({ a: 2, b: 1 }));
        built.pick();
        return built;
      },
      // A full cycle ends where it began.
      unchanged: (it) => [it.size, it.pick(), it.pick(), it.pick()],
      TypeError: [call("set", "", 1), call("set", "", 0)],
      RangeError: notIntegersIn(0, 1_000).flatMap((bad) => [
        call("set", "a", bad),
        call("set", "c", bad),
      ]),
    },
    {
      given: () => ({ WeightedRoundRobin }),
      TypeError: [build(["a", 1], ["", 1])],
      // Even if a later pair would replace it.
      RangeError: [build(["a", 1], ["b", 1_001]), build(["a", 1_001], ["a", 1])],
    },
  );

  check.rudeCaller(
    "deterministic",
    {
      claim: "picks depend on neither other pools nor later changes to the pairs",
      rule: [6, 10],
      points: 3,
      runs: 15,
      polish: true,
    },
    mixed,
    pool,
  );
});
