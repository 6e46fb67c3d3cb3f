/** Judges `service-mesh-sidecar` by the rules in katas/architecture/service-mesh-sidecar/README.md. */
import fc from "fast-check";
import { arg, awkward, badOptions, call, defineSpec, equal, FRAGILE_TEXT } from "kata/harness";
import { asyncSystem, event, timelines } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/architecture/service-mesh-sidecar/stub.ts";
import { NaiveSidecar } from "./model.ts";

type Setup = Omit<Stub.SidecarOptions, "clock" | "send"> & { endpoints: string[] };

const policy = { maxTries: 1, ejectAfter: 1, ejectMs: 10, maxEjectedPercent: 100 };
const mixed = timelines<Setup>({
  setup: {
    endpoints: [["a", "b"], ["a"], ["a", "b", "c"]],
    maxTries: arg.wide([2, 1, 3], awkward.count(1, 9)),
    ejectAfter: arg.wide([1, 2], awkward.count(1, 6)),
    ejectMs: arg.wide([10, 1], awkward.timeMs(1, 1e10)),
    maxEjectedPercent: arg.wide([100, 50, 0], awkward.count(0, 100)),
  },
  writes: {
    call: [6, arg.newId()],
    setEndpoints: [
      1,
      arg.wide(
        arg.oneOf([["c", "b", "a"], ["a"], ["b", "d"], []], [["c", "", "c"]]),
        fc.array(awkward.key(), { maxLength: 6 }),
      ),
    ],
  },
  reads: {},
  ports: { send: { results: [200, 500, 404, 502], throws: true } },
  waitsMs: [10, 9, 1],
  historySteps: 300,
  maxSize: 60,
});
const request = call("call", "A");
const rejects = event.reject("send");
const failure = [request, rejects];
const success = [request, event.resolve("send")];
const setup = { ...policy, endpoints: ["a"] };

defineSpec<typeof Stub>("service-mesh-sidecar", ({ Sidecar }, check) => {
  const sidecar = asyncSystem({ Sidecar }, (it, { endpoints, ...options }: Setup, t) => {
    const made = new it.Sidecar({
      ...options,
      clock: t.clock,
      send: t.port("send", { effect: () => 200 }),
    });
    made.setEndpoints([...endpoints]);
    t.watch("ejected()", () => made.ejected().toSorted());
    return {
      call: (text: string) => made.call(text),
      setEndpoints: (names: string[]) => {
        made.setEndpoints([...names]);
      },
    };
  });
  const likeNaive = sidecar.against({ Sidecar: NaiveSidecar });

  check.timeline(
    "retries-elsewhere",
    {
      claim: "calls take turns, and a failure is retried on another endpoint",
      rule: [1, 2, 3],
      points: 20,
      examples: [{ setup, steps: [call("call", FRAGILE_TEXT), rejects] }],
      cases: {
        "with 150 endpoints and as many tries, all answer 599 until the last answers 499":
          async () => {
            const made = new Sidecar({
              ...policy,
              maxTries: 150,
              clock: new VirtualClock(),
              send: async (name) => (name === "e149" ? 499 : 599),
            });
            made.setEndpoints(Array.from({ length: 150 }, (_, i) => `e${i}`));
            equal(await made.call(""), 499, "the answer");
          },
        "the first of two endpoints answers each status from 400 to 511, and the second 200":
          async () => {
            for (let status = 400; status <= 511; status += 1) {
              const made = new Sidecar({
                ...policy,
                maxTries: 2,
                clock: new VirtualClock(),
                send: async (name) => (name === "a" ? status : 200),
              });
              made.setEndpoints(["a", "b"]);
              equal(
                await made.call(""),
                status < 500 ? status : 200,
                `the answer after a ${status}`,
              );
            }
          },
      },
      runs: 20,
    },
    mixed.only("call").with({ setup: { maxEjectedPercent: [0] } }),
    likeNaive,
  );

  check.timeline(
    "ejects",
    {
      claim: "failures in a row eject an endpoint, for longer each time",
      rule: 4,
      points: 20,
      runs: 10,
    },
    mixed.only("call").with({
      setup: { maxEjectedPercent: [100] },
      stories: [
        {
          setup,
          steps: [
            ...failure,
            event.wait(10),
            ...failure,
            event.wait(19),
            event.wait(1),
            ...success,
            ...failure,
            event.wait(10),
          ],
        },
        {
          setup: { ...setup, endpoints: ["a", "b"] },
          steps: [
            request,
            call("call", "B"),
            call("call", "C"),
            rejects,
            event.reject("send", 1),
            event.wait(10),
          ],
        },
        {
          setup: { ...setup, ejectAfter: 2 },
          steps: [...failure, ...success, ...failure, ...failure, event.wait(10), ...failure],
        },
        ...[3, 5, 17].map((ejectAfter) => ({
          setup: { ...setup, ejectAfter },
          steps: Array.from({ length: ejectAfter }, () => failure).flat(),
        })),
        {
          setup: { ...setup, ejectMs: 2e8 },
          steps: Array.from({ length: 35 }, (_, n) => [
            ...failure,
            event.wait((n + 1) * 2e8 - 1),
            event.wait(1),
          ]).flat(),
        },
      ],
    }),
    likeNaive,
  );

  check.vector(
    "caps-ejections",
    { claim: "when every endpoint fails, only the allowed share is ejected", rule: 5, points: 15 },
    [
      // The outcomes asked for in envoyproxy/envoy#26877, #27066 and #3263.
      { endpoints: 3, maxEjectedPercent: 50, expected: 1 },
      { endpoints: 3, maxEjectedPercent: 67, expected: 2 },
      { endpoints: 2, maxEjectedPercent: 10, expected: 0 },
      // Exactly at the cap.
      { endpoints: 300, maxEjectedPercent: 10, expected: 30 },
      // Floating point misses these shares.
      { endpoints: 25, maxEjectedPercent: 28, expected: 7 },
      { endpoints: 50, maxEjectedPercent: 58, expected: 29 },
      { endpoints: 50, maxEjectedPercent: 14, expected: 7 },
    ],
    async ({ endpoints, maxEjectedPercent, expected }) => {
      const made = new Sidecar({
        ...policy,
        maxEjectedPercent,
        clock: new VirtualClock(),
        send: async () => 500,
      });
      made.setEndpoints(Array.from({ length: endpoints }, (_, i) => `e${i}`));
      for (let i = 0; i < endpoints; i += 1) await made.call("GET /");
      equal(made.ejected().length, expected, "how many endpoints are ejected");
    },
  );

  check.timeline(
    "survives-updates",
    {
      claim: "an update keeps the health of exactly the endpoints that stay",
      rule: 6,
      points: 15,
      runs: 10,
    },
    mixed.with({
      stories: [
        { setup, steps: [...failure, call("setEndpoints", ["b", "a"]), request] },
        { setup, steps: [request, call("setEndpoints", []), call("setEndpoints", ["a"]), rejects] },
        {
          setup: { ...setup, maxTries: 2 },
          steps: [request, call("setEndpoints", ["b"]), rejects],
        },
        {
          setup: { ...setup, maxEjectedPercent: 50 },
          steps: [...failure, call("setEndpoints", ["a", "b"]), ...failure, event.wait(10)],
        },
        {
          setup: { ...setup, endpoints: ["a", "b"] },
          steps: [call("setEndpoints", ["b", "b"]), request],
        },
      ],
    }),
    likeNaive,
  );

  check.timeline(
    "matches-model",
    {
      claim: "tries, answers and ejections equal those of a naive sidecar",
      rule: [1, 2, 3, 4, 5, 6],
      points: 22,
      swarmRuns: 25,
      runs: 40,
    },
    mixed,
    likeNaive,
  );

  check.throws(
    "bad-input",
    { claim: "an option out of range is a RangeError", rule: 7, points: 4, polish: true },
    badOptions(
      "Sidecar",
      {
        maxTries: [1, Infinity],
        ejectAfter: [1, Infinity],
        ejectMs: [1, Infinity],
        maxEjectedPercent: [0, 100],
      },
      (changes) =>
        new Sidecar({ ...policy, clock: new VirtualClock(), send: async () => 200, ...changes }),
    ),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a sidecar", rule: 7, points: 4, runs: 10, polish: true },
    mixed.withoutSweep(),
    sidecar,
  );
});
