import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/api-gateway/stub.ts";

export function quotaCases({ createGateway }: Pick<typeof Stub, "createGateway">): WorkedCases {
  return {
    "12,000 clients use up their quota of one request, and the first returns": async () => {
      const gateway = createGateway({
        scheduler: { now: () => 0, after: () => () => {} },
        consumers: [],
        routes: [
          {
            prefix: "/",
            limit: { requests: 1, windowMs: 1_000 },
            timeoutMs: 10,
            upstream: async () => ({ status: 200, headers: {}, body: "" }),
          },
        ],
      });
      const send = (i: number): Promise<Stub.GatewayResponse> =>
        gateway.handle({
          method: "PUT",
          path: "/",
          headers: {},
          clientIp: `10.0.${i >> 8}.${i % 256}`,
        });
      for (const i of upTo(awkward.PAST_CAPS.batch))
        equal((await send(i)).status, 200, "a first request");
      equal((await send(0)).status, 429, "the second request");
    },
    '"/a" and "/a1" share a limit object, and the consumers "1" and "11" use up each, at 48 and 49 ms':
      async () => {
        for (const requests of [3, 7, 17]) {
          const limit = { requests, windowMs: 49 };
          const scope = `orders:${requests}`;
          let nowMs = 48;
          const gateway = createGateway({
            scheduler: { now: () => nowMs, after: () => () => {} },
            denyIps: [`192.0.2.${requests}`],
            consumers: ["1", "11"].map((id) => ({ id, apiKey: id, scopes: [scope] })),
            routes: ["/a", "/a1"].map((prefix) => ({
              prefix,
              scope,
              limit,
              timeoutMs: 10,
              upstream: async () => ({ status: 200, headers: {}, body: "" }),
            })),
          });
          const callers = ["/a", "/a1"].flatMap((path) => ["1", "11"].map((id) => ({ path, id })));
          for (; nowMs <= 49; nowMs += 1)
            for (const { path, id } of callers)
              for (const i of upTo(requests + 1)) {
                const { status } = await gateway.handle({
                  method: "OPTIONS",
                  path,
                  headers: { "x-api-key": id },
                  clientIp: "192.0.2.1",
                });
                equal(
                  status,
                  i < requests ? 200 : 429,
                  `request ${i + 1} of "${id}" to ${path} at ${nowMs} ms, with ${requests} per 49 ms`,
                );
              }
        }
      },
  };
}
