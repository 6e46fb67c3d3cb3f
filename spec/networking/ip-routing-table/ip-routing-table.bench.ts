/** Budgets of `ip-routing-table`. As on the internet, most routes are /24 or /48. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/networking/ip-routing-table/stub.ts";

type Subject = typeof Stub;
type Draw = (random: SeededRandom) => { address: string; prefix: string };

const ipv4: Draw = (random) => {
  const address = Array.from({ length: 4 }, () => random.below(256)).join(".");
  return { address, prefix: `${address}/${random.below(5) < 3 ? 24 : 16 + random.below(8)}` };
};
const ipv6: Draw = (random) => {
  const address = `2001:${Array.from({ length: 3 }, () => random.below(65_536).toString(16)).join(":")}::1`;
  return { address, prefix: `${address}/${random.below(5) < 3 ? 48 : 32 + random.below(33)}` };
};
const either: Draw = (random) => (random.below(4) === 0 ? ipv6 : ipv4)(random);

export const bench = defineBench<Subject>("ip-routing-table", {
  workloads: [
    {
      id: "ipv4-lookups",
      rule: 10,
      what: "100 lookups among 8,000 IPv4 routes",
      maxRatio: 30,
      setup: (subject) => {
        const { table, routes } = filled(subject, ipv4, 8_000);
        return inBatches(routes, 100, ({ address }) => table.lookup(address));
      },
    },
  ],
  growth: [
    {
      id: "calls-grow",
      rule: 10,
      what: "every call, in both families, by number of routes",
      sizes: [400, 4_000, 40_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const { table, routes } = filled(subject, either, size);
        return inBatches(routes, 20, ({ address, prefix }) => {
          table.remove(prefix);
          table.add(prefix, "eth1");
          table.lookup(address);
          return table.trace(address).length + table.size;
        });
      },
    },
  ],
  memory: [
    {
      id: "removed",
      rule: 10,
      what: "a route that was added, looked up and removed",
      elements: 8_000,
      maxBytes: 15,
      fill: ({ RoutingTable }) => {
        const [table, random] = [new RoutingTable(), new SeededRandom(7)];
        for (let i = 0; i < 8_000; i += 1) {
          const { address, prefix } = ipv4(random);
          table.add(prefix, "eth0");
          table.lookup(address);
          table.remove(prefix);
        }
        return table;
      },
    },
  ],
});

function filled(
  { RoutingTable }: Subject,
  draw: Draw,
  size: number,
): { table: Stub.RoutingTable; routes: ReturnType<Draw>[] } {
  const [table, random] = [new RoutingTable(), new SeededRandom(7)];
  const routes = Array.from({ length: size }, () => draw(random));
  for (const { prefix } of routes) table.add(prefix, "eth0");
  return { table, routes };
}
