/** Budgets of `api-gateway`. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/apis/api-gateway/stub.ts";

const upstream = async (): Promise<Stub.GatewayResponse> => ({
  status: 200,
  headers: {},
  body: "",
});
const after = () => () => {};

export const bench = defineBench<typeof Stub>("api-gateway", {
  workloads: [],
  growth: [
    {
      id: "many-routes",
      rule: 10,
      what: "a refused request, by number of routes and consumers",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: async ({ createGateway }, length) => {
        const gateway = createGateway({
          scheduler: { now: () => 0, after },
          routes: Array.from({ length }, (_, i) => ({
            prefix: `/api/s${i}`,
            scope: "admin",
            timeoutMs: 10,
            upstream,
          })),
          consumers: Array.from({ length }, (_, i) => ({
            id: `c${i}`,
            apiKey: `key-${i}`,
            scopes: [],
          })),
        });
        const requests = Array.from({ length: 100 }, (_, i) => ({
          method: "GET",
          path: `/api/s${(i * length) / 100}/items/7?full`,
          headers: { "X-Api-Key": `key-${(i * length) / 100}` },
          clientIp: "192.0.2.1",
        }));
        return () => Promise.all(requests.map((request) => gateway.handle(request)));
      },
    },
  ],
  memory: [
    {
      id: "past-windows",
      rule: 10,
      what: "each of 20,000 one-time clients, 100 per window",
      elements: 20_000,
      maxBytes: 35,
      fill: async ({ createGateway }) => {
        let nowMs = 0;
        const gateway = createGateway({
          scheduler: { now: () => nowMs, after },
          routes: [{ prefix: "/", limit: { requests: 5, windowMs: 100 }, timeoutMs: 10, upstream }],
          consumers: [],
        });
        for (; nowMs < 20_000; nowMs += 1) {
          const clientIp = `2001:db8::${nowMs}`;
          await gateway.handle({ method: "GET", path: "/", headers: {}, clientIp });
        }
        return gateway;
      },
    },
  ],
});
