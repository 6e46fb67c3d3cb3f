/** Timelines for services, and for a client. */
import { arg, awkward, call, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { ClientSetup, ServiceSetup } from "./systems.ts";

const SERVICES = ["s0", "s1", "s2"];
const storeThat = (rejects: boolean): Record<string, object> => ({
  get: { rejects, answersLate: true, weight: 3 },
  compareAndSet: { rejects, answersLate: true, weight: 3 },
});

/** Only variants are used: a sweep starts 300 calls at once, and their conflicts grow quadratically. */
const services = timelines<ServiceSetup>({
  setup: { keyLength: [7, 10] },
  // Counts are often equal: two services then try to write the same value.
  writes: { allocate: [4, SERVICES, [1, 1, 1, 2, 5, 1_000_000]] },
  ports: storeThat(false),
  races: ["same tick", "on answer"],
  maxSteps: 24,
});

export const healthy = services.withoutSweep();
export const failing = services.with({ ports: storeThat(true) });
export const scarce = services.with({
  setup: { keyLength: [1, 2] },
  writes: { allocate: [4, SERVICES, [31, 1, 61, 62, 63, 3_843, 1_000_000]] },
});

const [first, second] = [call("allocate", "s0", 100), call("allocate", "s1", 100)];
const [read, write] = [event.resolve("get"), event.resolve("compareAndSet")];
export const crashing = failing.with({
  writes: { crash: [1, SERVICES] },
  stories: [
    // Both read the same value. One write succeeds, and the other is lost with an error.
    [first, second, read, read, write, event.reject("compareAndSet")],
    // A crash after the first write, which may have been a lock.
    [first, read, write, call("crash", "s0"), second, first],
  ].map((steps) => ({ setup: { keyLength: 7 }, steps })),
});

const next = call("next");
const repeat = (times: number, ...steps: Step[]): Step[] =>
  Array.from({ length: times }, () => steps).flat();

export const client = timelines<ClientSetup>({
  setup: {
    batchSize: arg.wide([2, 1, 3, 6, 100], awkward.count(1, 1e6)),
    lowWater: [0, 1, 2, 8, 3],
    short: [0, 1, 3],
  },
  writes: { next: [6] },
  ports: { allocate: {} },
  races: ["same tick", "on answer"],
  stories: [
    // A long outage, in which every caller tries again at once.
    {
      setup: { batchSize: 2, lowWater: 0, short: 0 },
      steps: [next, ...repeat(40, event.onNextAnswer, next, event.reject("allocate"))],
    },
  ],
});

export const steady = client.with({ ports: { allocate: { rejects: false } } });

export const crowded = steady.with({
  stories: [
    {
      setup: { batchSize: 500, lowWater: 0, short: 0 },
      steps: repeat(1_200, next, event.sameTick),
    },
    { setup: { batchSize: 1e6, lowWater: 1e6, short: 0 }, steps: [next, event.finishAll, next] },
    {
      setup: { batchSize: 1, lowWater: 300, short: 0 },
      steps: [next, event.finishAll, ...repeat(302, next, event.sameTick)],
    },
  ],
});
