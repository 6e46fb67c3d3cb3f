/** Judges `least-bandwidth` by the rules in katas/load-balancing/least-bandwidth/README.md. */
import { call, construct, defineSpec, notIntegersIn, system, type Call } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/least-bandwidth/stub.ts";
import { backendId } from "../pools/backend-ids.ts";
import { clockReadings } from "../pools/clock-readings.ts";
import { ageing, mixed, picking, silences, type Setup } from "./inputs.ts";
import { likeLog } from "./model.ts";

defineSpec<typeof Stub>("least-bandwidth", ({ LeastBandwidth }, check) => {
  const open = (
    { backends, ...options }: Setup,
    clock: VirtualClock,
    Balancer = LeastBandwidth,
  ): Stub.LeastBandwidth => {
    const built = new Balancer({ ...options, clock } as Stub.LeastBandwidthOptions);
    for (const id of backends) built.add(id);
    return built;
  };
  const balancer = system({ LeastBandwidth }, (it, setup: Setup, { clock }) =>
    open(setup, clock, it.LeastBandwidth),
  );
  const refereed = balancer.refereedBy(likeLog);

  check.referee(
    "load-matches-log",
    {
      claim: "every answer matches a log of all records",
      rule: [1, 2, 3, 6, 7],
      points: 35,
      runs: 60,
    },
    mixed,
    refereed,
  );

  check.referee(
    "picks-least",
    {
      claim: "pick returns the least loaded backend, and the longest wait wins a tie",
      rule: [3, 6],
      points: 23,
      runs: 100,
    },
    picking,
    refereed,
  );

  check.referee(
    "ageing-boundary",
    {
      claim: "bytes count until their bucket leaves the window, to the millisecond",
      rule: [1, 2],
      points: 15,
      runs: 20,
    },
    ageing,
    refereed,
  );

  check.referee(
    "long-silence",
    {
      claim: "a silence of many windows erases the old traffic and none of the new",
      rule: 1,
      points: 10,
      runs: 30,
    },
    silences,
    refereed,
  );

  check.referee(
    "ties-rotate",
    {
      claim: "an idle pool rotates through its backends in the order they joined",
      rule: 3,
      points: 6,
      runs: 20,
    },
    mixed.only("add", "pick"),
    refereed,
  );

  check.referee(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 5, points: 2, runs: 40, polish: true },
    mixed.with({ gapsMs: [0, 2_000, 9_000, -8_000], maxSteps: 60 }),
    refereed,
  );

  check.referee(
    "clock-readings",
    {
      claim: "record, pick, load and mbps read the clock once, and nothing else does",
      rule: 5,
      points: 2,
      runs: 10,
      polish: true,
    },
    mixed.withoutSweep(),
    clockReadings(open, ({ method }) => (["add", "remove"].includes(method) ? [0, 0] : [1, 1])),
  );

  check.referee(
    "odd-ids",
    { claim: "an ID may contain any characters", rule: 4, points: 2, runs: 20, polish: true },
    mixed.with({ hostileKeys: true, writes: { add: [8, backendId(3)] } }),
    refereed,
  );

  check.rudeCaller(
    "interleaving-independent",
    {
      claim: "neither another balancer nor later changes to the options affect a balancer",
      rule: [4, 7],
      points: 2,
      runs: 20,
      polish: true,
    },
    mixed,
    balancer,
  );

  const badOptions = (name: keyof Setup, max: number): Call<"LeastBandwidth">[] =>
    notIntegersIn(1, max).map((value) =>
      construct("LeastBandwidth", { clock: new VirtualClock(), [name]: value }),
    );
  check.refuses(
    "bad-input",
    {
      claim: "bad options, bad byte counts and an empty ID are refused and change nothing",
      rule: 4,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ LeastBandwidth }),
      RangeError: [
        ...badOptions("bucketMs", Number.MAX_SAFE_INTEGER),
        ...badOptions("buckets", 3_600),
      ],
    },
    {
      given: () => {
        const built = open({ backends: ["a"] }, new VirtualClock());
        built.record("a", 7);
        return built;
      },
      // The pick would reveal an idle backend that slipped in.
      unchanged: (built) => [built.load("a"), built.load("b"), built.pick()],
      TypeError: [call("add", "")],
      RangeError: notIntegersIn(0, 2 ** 40).flatMap((bytes) => [
        call("record", "a", bytes),
        call("record", "b", bytes),
      ]),
    },
  );
});
