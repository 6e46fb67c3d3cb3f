/** Budgets of `least-response-time`: attempts that finish out of order. */
import { defineBench } from "kata/harness";
import { SeededRandom, VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/least-response-time/stub.ts";

const OPEN = 32;
const random = new SeededRandom(1);
const slots = Array.from({ length: 8_192 }, () => random.below(OPEN));

/** `count` attempts finish and as many start, with 32 in flight. Then a backend comes and goes. */
function pairs({ LeastResponseTime }: typeof Stub, size: number, count: number): () => unknown {
  const clock = new VirtualClock(1_700_000_000_000);
  const balancer = new LeastResponseTime({ clock });
  for (let i = 0; i < size; i += 1) balancer.add(`backend-${i}`);
  const open = Array.from({ length: OPEN }, () => balancer.start());
  let turn = 0;
  return () => {
    for (let i = 0; i < count; i += 1) {
      turn = (turn + 1) % slots.length;
      clock.advance(1);
      open[slots[turn]!]?.finish(turn % 50 > 0);
      open[slots[turn]!] = balancer.start();
    }
    balancer.add("guest");
    balancer.latency("guest");
    balancer.remove("guest");
    return balancer;
  };
}

export const bench = defineBench<typeof Stub>("least-response-time", {
  workloads: [
    {
      id: "steady-16",
      rule: 8,
      what: "1,000 requests to 16 backends",
      maxRatio: 30,
      setup: (subject) => pairs(subject, 16, 1_000),
    },
  ],
  growth: [
    {
      id: "requests-grow",
      rule: 8,
      what: "50 requests and a backend that comes and goes, by number of backends",
      sizes: [50, 500, 5_000],
      maxExcess: 0.5,
      setup: (subject, size) => pairs(subject, size, 50),
    },
  ],
  memory: [
    {
      id: "memory",
      rule: 8,
      what: "per finished attempt",
      elements: 50_000,
      // Keeping one number each would take 8.
      maxBytes: 4,
      fill: (subject) => pairs(subject, 16, 50_000)(),
    },
  ],
});
