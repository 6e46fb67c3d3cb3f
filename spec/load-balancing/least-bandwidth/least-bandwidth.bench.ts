/** Budgets of `least-bandwidth`: traffic of 64 backends, recorded and compared. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom, VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/least-bandwidth/stub.ts";

const START_MS = 1_700_000_000_000;
const ids = Array.from({ length: 64 }, (_, i) => `backend-${i}`);
const random = new SeededRandom(1);
const traffic = Array.from({ length: 20_000 }, () => {
  return { id: ids[random.below(64)]!, bytes: random.below(100_000) };
});

function build({ LeastBandwidth }: typeof Stub, clock: VirtualClock): Stub.LeastBandwidth {
  const balancer = new LeastBandwidth({ clock });
  for (const id of ids) balancer.add(id);
  return balancer;
}

/** Records traffic spread over ten seconds. */
function recordAll(balancer: Stub.LeastBandwidth, clock: VirtualClock, records: number): void {
  for (let i = 0; i < records; i += 1) {
    const { id, bytes } = traffic[i % traffic.length]!;
    clock.set(START_MS + Math.floor((10_000 * i) / records));
    balancer.record(id, bytes);
  }
}

export const bench = defineBench<typeof Stub>("least-bandwidth", {
  workloads: [
    {
      id: "pick-heavy",
      rule: 8,
      what: "200 picks and records among 64 backends",
      maxRatio: 60,
      setup: (subject) => {
        const clock = new VirtualClock(START_MS);
        const balancer = build(subject, clock);
        return inBatches(traffic, 200, ({ bytes }) => {
          clock.advance(20);
          balancer.record(balancer.pick()!, bytes);
        });
      },
    },
  ],
  growth: [
    {
      id: "load-grows",
      rule: 8,
      what: "a load, by records in the window",
      sizes: [1_000, 10_000, 100_000],
      maxExcess: 0.4,
      setup: (subject, records) => {
        const clock = new VirtualClock(START_MS);
        const balancer = build(subject, clock);
        recordAll(balancer, clock, records);
        return () => {
          for (let i = 0; i < 1_000; i += 1) balancer.load(ids[i % 64]!);
        };
      },
    },
    {
      id: "silence-grows",
      rule: 8,
      what: "a record and a pick, by the buckets of silence between them",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: (subject, buckets) => {
        const clock = new VirtualClock(START_MS);
        const balancer = build(subject, clock);
        return inBatches(traffic, 50, ({ id }) => {
          balancer.record(id, 1);
          clock.advance(1_000 * buckets);
          balancer.pick();
        });
      },
    },
  ],
  memory: [
    {
      id: "memory",
      rule: 8,
      what: "per record, 50,000 in one window",
      elements: 50_000,
      // 64 rings of 14 numbers are 0.15 bytes per record; a log needs at least a number for each.
      maxBytes: 4,
      fill: (subject) => {
        const clock = new VirtualClock(START_MS);
        const balancer = build(subject, clock);
        recordAll(balancer, clock, 50_000);
        return balancer;
      },
    },
    {
      id: "memory-over-time",
      rule: 8,
      what: "per elapsed bucket, after 50,000",
      elements: 50_000,
      // Only 14 buckets are live; keeping the expired ones takes at least a number for each.
      maxBytes: 4,
      fill: ({ LeastBandwidth }) => {
        const clock = new VirtualClock(START_MS);
        const balancer = new LeastBandwidth({ clock });
        balancer.add("a");
        for (let i = 1; i <= 50_000; i += 1) {
          clock.advance(1_000);
          balancer.record("a", i);
          // A design may free expired buckets only when it reads them.
          if (i % 500 === 0) balancer.load(balancer.pick()!);
        }
        return balancer;
      },
    },
  ],
});
