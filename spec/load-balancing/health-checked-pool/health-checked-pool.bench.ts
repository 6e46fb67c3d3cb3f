/** Budgets of `health-checked-pool`: returning sessions, mixed with health checks. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom, VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/health-checked-pool/stub.ts";
import { numberedIds } from "../pools/backend-ids.ts";

const PICKS = 2_000;
const START_MS = 1_700_000_000_000;
const random = new SeededRandom(1);

/** 2,000 picks, 1 ms apart, and other calls after every tenth. No backend fails often enough to go down. */
function mixed({ HealthCheckedPool }: typeof Stub, size: number, sessions: number): () => void {
  const clock = new VirtualClock(START_MS);
  const pool = new HealthCheckedPool({ clock });
  const ids = numberedIds(size);
  for (const id of ids) pool.add(id);
  const names = Array.from({ length: sessions }, (_, i) => `session-${i}`);
  const asked = Array.from({ length: 2 * PICKS }, () => names[random.below(sessions)]!);
  return inBatches(asked, PICKS, (session) => {
    clock.advance(1);
    pool.pick(session);
    if (clock.now() % 10 > 0) return;
    const id = pool.pick()!;
    pool.report(id, false);
    pool.report(id, true);
    pool.state(id);
  });
}

export const bench = defineBench<typeof Stub>("health-checked-pool", {
  workloads: [
    {
      id: "mixed",
      rule: 9,
      what: "2,000 session picks and 400 reports, 50 backends",
      maxRatio: 30,
      setup: (subject) => mixed(subject, 50, 2_000),
    },
  ],
  growth: [
    {
      id: "picks-grow",
      rule: 9,
      what: "picks, reports and states, by number of backends and sessions",
      sizes: [20, 200, 2_000],
      maxExcess: 0.4,
      setup: (subject, size) => mixed(subject, size, size),
    },
  ],
  memory: [
    {
      id: "memory",
      rule: 9,
      what: "per expired session, of 50,000, after 1,000 picks over three idle periods",
      elements: 50_000,
      maxBytes: 20,
      fill: ({ HealthCheckedPool }) => {
        const clock = new VirtualClock(START_MS);
        const pool = new HealthCheckedPool({ clock });
        for (let i = 0; i < 50; i += 1) pool.add(`backend-${i}`);
        for (let i = 0; i < 50_000; i += 1) pool.pick(`once-${i}`);
        for (let i = 0; i < 1_000; i += 1) {
          clock.advance(2_000);
          pool.pick("another");
        }
        return pool;
      },
    },
  ],
});
