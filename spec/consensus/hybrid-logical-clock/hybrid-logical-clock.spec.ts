/** Properties of `hybrid-logical-clock`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, equal, fail, notIntegersIn } from "kata/harness";
import { stringify, system, verbatim } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/consensus/hybrid-logical-clock/stub.ts";
import { formatHeard, History, pastOf } from "../message-runs/history.ts";
import { nodesOf, type RunStep } from "../message-runs/runs.ts";
import * as inputs from "./inputs.ts";
import { naive } from "./model.ts";

defineSpec<typeof Stub>("hybrid-logical-clock", (subject, check) => {
  const { HybridClock, ClockDriftError, compareHlc } = subject;

  const cluster = () => {
    const nodeOf = nodesOf(() => {
      const clock = new VirtualClock(1);
      return { clock, hlc: new HybridClock({ clock, maxDriftMs: 500 }) };
    });
    const stamps = new Map<string, Stub.HlcStamp>();
    return ({ id, node, heard, detail: nowMs }: RunStep<number>): Stub.HlcStamp => {
      const { clock, hlc } = nodeOf(node);
      clock.set(nowMs);
      const stamp = { ...(heard ? hlc.receive({ ...stamps.get(heard)! }) : hlc.tick()) };
      stamps.set(id, stamp);
      return stamp;
    };
  };

  check.referee(
    "happened-before",
    { claim: "an event has a later stamp than all that happened before it", rule: 2, points: 25 },
    inputs.skewedRuns,
    {
      subject: cluster,
      referee: () => {
        const history = new History<Stub.HlcStamp>();
        return (event, stamp) => {
          const entry = history.add(event, stamp);
          for (const { id, answer } of entry.causes) {
            const isLater = (stamp.wall - answer.wall || stamp.logical - answer.logical) > 0;
            const expected = `a stamp after ${stringify(answer)}, that of ${id}`;
            if (!isLater) fail(formatHeard(entry), expected, stringify(stamp));
          }
        };
      },
    },
  );

  check.referee(
    "close-to-physical",
    { claim: "wall is the highest clock reading that an event has heard of", rule: 3, points: 15 },
    inputs.skewedRuns,
    {
      subject: cluster,
      referee: () => {
        const readings = new History<number>();
        return (event, { wall }) => {
          const entry = readings.add(event, event.detail);
          const { id, answer } = [...pastOf(entry), entry].reduce((a, b) =>
            b.answer > a.answer ? b : a,
          );
          const expected = `wall ${answer}, which the clock showed at ${id}`;
          if (wall !== answer) fail(formatHeard(entry), expected, `wall ${wall}`);
        };
      },
    },
  );

  const single = system({ HybridClock }, (it, setup: inputs.Setup, { clock }) => {
    clock.set(1);
    const hlc = new it.HybridClock({ ...setup, clock });
    const receive = (wall: number, logical: number): object => {
      try {
        return { ...hlc.receive({ wall, logical }) };
      } catch (error) {
        if (!(error instanceof ClockDriftError || error instanceof naive.ClockDriftError))
          throw error;
        return verbatim("throws ClockDriftError");
      }
    };
    return { tick: () => ({ ...hlc.tick() }), receive };
  });
  const likeNaive = single.against(naive);

  check.model(
    "matches-model",
    { claim: "each stamp is the smallest allowed", rule: [3, 4], points: 20 },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "overflow",
    { claim: "a full counter carries into wall", rule: 5, points: 10, runs: 50 },
    inputs.nearlyFull,
    likeNaive,
  );

  check.model(
    "drift-guard",
    {
      claim: "only a stamp too far ahead of the physical clock is refused, and it leaves no trace",
      rule: 6,
      points: 15,
    },
    inputs.drifting,
    likeNaive,
  );

  const ascending = [0, 9, 10, 1.7e12, 1e14].flatMap((wall) =>
    [0, 1, 9, 10, 65_535].map((logical) => ({ wall, logical })),
  );
  check.vector(
    "stamp-order",
    { claim: "stamps are ordered by wall, then by logical", rule: 1, points: 7 },
    ascending,
    (a) => {
      for (const [i, b] of ascending.entries()) {
        const sign = Math.sign(compareHlc({ ...a }, { ...b }));
        const what = `the sign of ${call("compareHlc", a, b).text}`;
        equal(sign, Math.sign(ascending.indexOf(a) - i), what);
      }
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a clock", rule: 7, points: 4, polish: true },
    inputs.drifting,
    single,
  );

  const clock = new VirtualClock(10);
  check.refuses(
    "bad-input",
    { claim: "a number out of range is a RangeError", rule: 7, points: 4, polish: true },
    {
      given: () => new HybridClock({ clock, maxDriftMs: 5 }),
      unchanged: (given) => given.tick().wall,
      RangeError: [
        ...notIntegersIn(0, 1e14).map((wall) => call("receive", { wall, logical: 0 })),
        ...notIntegersIn(0, 65_535).map((logical) => call("receive", { wall: 12, logical })),
      ],
    },
    {
      given: () => ({ HybridClock }),
      RangeError: notIntegersIn(0, 1e9).map((maxDriftMs) =>
        construct("HybridClock", { clock, maxDriftMs }),
      ),
    },
  );
});
