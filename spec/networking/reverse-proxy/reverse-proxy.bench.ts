/** Budgets of `reverse-proxy`. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/networking/reverse-proxy/stub.ts";

export const bench = defineBench<typeof Stub>("reverse-proxy", {
  workloads: [
    {
      id: "one-host-deep",
      rule: 12,
      what: "requests to a host with 200 rules",
      maxRatio: 30,
      setup: (subject) => routing(subject, 1, 200),
    },
  ],
  growth: [
    {
      id: "many-hosts",
      rule: 12,
      what: "a request, by number of hosts with 3 rules each",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: (subject, hosts) => routing(subject, hosts, 3),
    },
  ],
});

/** Every other host is a wildcard. */
function routing({ ReverseProxy }: typeof Stub, hosts: number, paths: number): () => void {
  const proxy = new ReverseProxy(
    Array.from({ length: hosts * paths }, (_, i) => ({
      id: `r${i}`,
      upstream: "web",
      host: `${(i % hosts) % 2 === 0 ? "www" : "*"}.shop${i % hosts}.example`,
      path: `/api/s${Math.floor(i / hosts)}`,
    })),
  );
  const random = new SeededRandom(1);
  const requests = Array.from({ length: 500 }, (): Stub.ProxyRequest => ({
    method: "GET",
    host: `www.shop${random.below(hosts)}.example`,
    target: `/api/s${random.below(paths)}/items/7?fields=name`,
    headers: [
      ["Accept", "*/*"],
      ["Connection", "keep-alive"],
      ["User-Agent", "bench"],
    ],
    clientIp: "192.0.2.1",
    scheme: "https",
  }));
  return inBatches(requests, 50, (request) => proxy.route(request));
}
