/** Budgets of `ip-hash`: picks for many clients, with few and with many backends. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom, hash32 } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/ip-hash/stub.ts";
import { numberedIds } from "../pools/backend-ids.ts";

const random = new SeededRandom(1);
const octets = (): number[] => Array.from({ length: 4 }, () => random.below(256));
const clients = Array.from({ length: 20_000 }, () => octets().join("."));

export const bench = defineBench<typeof Stub>("ip-hash", {
  workloads: [
    {
      id: "pick-v4",
      rule: 8,
      what: "500 IPv4 picks, 10 backends",
      maxRatio: 40,
      setup: ({ IpHash }) => {
        const balancer = new IpHash({ backends: numberedIds(10), hash: hash32 });
        return inBatches(clients, 500, (client) => balancer.pick(client));
      },
    },
  ],
  growth: [
    {
      id: "pick-grows",
      rule: 8,
      what: "a pick, by number of backends, a third of them down",
      sizes: [30, 300, 3_000],
      // Parsing hides part of the reference's linear scan, so its slope stays well below 1.
      maxExcess: 0.7,
      setup: ({ IpHash }, size) => {
        const backends = numberedIds(size);
        const balancer = new IpHash({ backends, hash: hash32 });
        for (let i = 0; i < size; i += 3) balancer.setUp(backends[i]!, false);
        return inBatches(clients, 40, (client) => balancer.pick(client));
      },
    },
  ],
});
