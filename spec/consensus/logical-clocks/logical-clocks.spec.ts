/** Properties of `logical-clocks`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, defineSpec, equal, fail, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/consensus/logical-clocks/stub.ts";
import { backlogCases } from "./cases.ts";
import { formatHeard, History } from "../message-runs/history.ts";
import { nodesOf, type RunEvent, runs } from "../message-runs/runs.ts";
import { add, arrivals, bufferReferee, observe, rareArrivals, type Setup } from "./buffer.ts";

type Clocks = Pick<typeof Stub, "LamportClock">;

const messages = {
  detail: fc.constant(undefined),
  describe: ({ node, heard }: RunEvent) =>
    heard ? `${node}.receive(stamp of ${heard})` : `${node}.tick()`,
};

function cluster({ LamportClock }: Clocks): (event: RunEvent) => Stub.Stamp {
  const clockOf = nodesOf((node) => new LamportClock(node));
  const stamps = new Map<string, Stub.Stamp>();
  return ({ id, node, heard }) => {
    const clock = clockOf(node);
    const stamp = { ...(heard ? clock.receive({ ...stamps.get(heard)! }) : clock.tick()) };
    stamps.set(id, stamp);
    return stamp;
  };
}

defineSpec<typeof Stub>("logical-clocks", (subject, check) => {
  const { LamportClock, TotalOrderBuffer, compareStamps } = subject;

  check.referee(
    "clock-condition",
    {
      claim: "an event has a larger time than all that happened before it",
      rule: 1,
      points: 25,
      runs: 40,
    },
    runs(messages),
    {
      subject: () => cluster(subject),
      referee: () => {
        const history = new History<Stub.Stamp>();
        return (event, { time }) => {
          const entry = history.add(event, { time, node: event.node });
          for (const { id, answer } of entry.causes) {
            if (time > answer.time) continue;
            fail(formatHeard(entry), `a time above ${answer.time}, that of ${id}`, `time ${time}`);
          }
        };
      },
    },
  );

  check.referee(
    "exact-values",
    {
      claim: "a time counts the longest chain of events that ends in it",
      rule: 2,
      points: 15,
      runs: 20,
      once: [runs({ ...messages, nodes: ["a", "b"], length: 700 })],
    },
    runs(messages),
    {
      subject: () => cluster(subject),
      referee: () => {
        const history = new History<Stub.Stamp>();
        return (event, stamp) => {
          const entry = history.add(event, stamp);
          const time = 1 + Math.max(0, ...entry.causes.map((it) => it.answer.time));
          if (stamp.time === time && stamp.node === event.node) return;
          equal(stamp, { time, node: event.node }, formatHeard(entry));
        };
      },
    },
  );

  const ascending = [1, 2, 10, 2 ** 32, 1e15].flatMap((time) =>
    ["10", "9", "B", "a", "ab", "é"].map((node) => ({ time, node })),
  );
  check.vector(
    "total-order",
    { claim: "stamps are ordered by time, then by node", rule: 3, points: 15 },
    ascending,
    (a) => {
      for (const [i, b] of ascending.entries()) {
        const sign = Math.sign(compareStamps({ ...a }, { ...b }));
        const what = `the sign of ${call("compareStamps", a, b).text}`;
        equal(sign, Math.sign(ascending.indexOf(a) - i), what);
      }
    },
  );

  check.vector(
    "far-ahead",
    { claim: "a clock catches up in one step, however far behind", rule: 2, points: 5 },
    [2 ** 31, 2 ** 32 + 5, 1e15 - 1].map((time) => ({ time, node: "b" })),
    (remote) => {
      const { time } = new LamportClock("a").receive({ ...remote });
      equal(time, remote.time + 1, "the time of a new clock that receives this stamp");
    },
  );

  const buffer = system(
    { TotalOrderBuffer },
    (it, { members }: Setup) => new it.TotalOrderBuffer([...members]),
  );
  const buffers = buffer.refereedBy(bufferReferee);
  check.referee(
    "ordered-delivery",
    {
      claim: "items come out in stamp order, as soon as nothing earlier can arrive",
      rule: [4, 5],
      points: 30,
      runs: 50,
      cases: backlogCases(subject),
      once: rareArrivals.map((script) => fc.constant(script)),
    },
    arrivals(["a", "b"], ["c", "a", "b"], ["a"], ["a", "B", "10", "9"]),
    buffers,
  );

  check.referee(
    "odd-names",
    { claim: "no member's name is special", rule: 6, points: 2, runs: 20, polish: true },
    arrivals(["__proto__", "constructor", "a"]),
    buffers,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a clock", rule: 6, points: 2, runs: 8, polish: true },
    runs(messages),
    { exports: { LamportClock }, subject: cluster },
  );

  check.rudeCaller(
    "buffer-copies",
    { claim: "only calls change a buffer", rule: 6, points: 2, runs: 8, polish: true },
    arrivals(["a", "b"]),
    buffer,
  );

  const badTimes = notIntegersIn(1, 1e15);
  let probes = 10;
  check.refuses(
    "bad-input",
    { claim: "a bad stamp is a RangeError and changes nothing", rule: 6, points: 4, polish: true },
    {
      given: () => new LamportClock("a"),
      RangeError: badTimes.map((time) => call("receive", { time, node: "b" })),
    },
    {
      given: () => {
        const given = new TotalOrderBuffer<string>(["a", "b"]);
        given.observe({ time: 5, node: "a" });
        return given;
      },
      // A refused item that was kept would come out here.
      unchanged: (given) => given.observe({ time: (probes += 1), node: "b" }),
      RangeError: [add, observe].flatMap((send) => [
        send(1, "stranger"),
        ...[5, 4, 6.5, ...badTimes].map((time) => send(time, "a")),
      ]),
    },
  );
});
