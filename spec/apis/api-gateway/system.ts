/** How a gateway is wired to a timeline, and what is compared of its answers. */
import { FRAGILE_TEXT, verbatim } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/apis/api-gateway/stub.ts";
import { CONSUMERS, DENIED_IP, type Setup } from "./inputs.ts";

const OWN_STATUSES = [401, 403, 404, 429, 502, 504];

export function answerWith(status: number): Stub.GatewayResponse {
  return { status, headers: { "X-From": "upstream" }, body: status === 200 ? "" : FRAGILE_TEXT };
}

/** All of an upstream's answer, but only what the rules fix of the gateway's own. */
function gist({ status, headers, body }: Stub.GatewayResponse): unknown {
  if ("X-From" in headers || !OWN_STATUSES.includes(status))
    return { status, headers: { ...headers }, body };
  return status === 429 ? { status, "retry-after-ms": headers["retry-after-ms"] } : status;
}

export function wired(
  createGateway: typeof Stub.createGateway,
  { route1, route2, route3, startMs = 0, extraConsumer }: Setup,
  t: Timeline,
  view = gist,
): object {
  const upstream = t.port<unknown[], number>("upstream", { effect: () => 200 });
  const gateway = createGateway({
    scheduler: {
      now: () => startMs + t.scheduler.now(),
      after: (ms, run) => t.scheduler.after(ms, run),
    },
    routes: [route1, route2, route3]
      .filter((it) => it !== undefined)
      .map((route) => ({
        ...structuredClone(route),
        upstream: ({ method, path, headers, clientIp }) => {
          const seen = `${method} ${path} from ${clientIp}`;
          const sorted = Object.fromEntries(
            Object.entries(headers).sort(([a], [b]) => (a < b ? -1 : 1)),
          );
          return upstream(route.prefix, seen, verbatim(JSON.stringify(sorted))).then(answerWith);
        },
      })),
    consumers: structuredClone(extraConsumer ? [...CONSUMERS, extraConsumer] : CONSUMERS),
    denyIps: [DENIED_IP],
  });
  return {
    handle: (clientIp: string, path: string, headers: object, method = "GET") =>
      gateway.handle({ method, path, headers: { ...headers }, clientIp }).then(view),
  };
}
