/** A gateway that scans lists, and remembers every request that it has counted. */
import type * as Stub from "../../../katas/apis/api-gateway/stub.ts";

function reply(status: number, headers = {}): Stub.GatewayResponse {
  return { status, headers, body: "refused" };
}

export function naiveGateway(options: Stub.GatewayOptions): Stub.Gateway {
  const { scheduler, routes, consumers, denyIps } = options;
  const counted: string[] = [];
  const handle = async (request: Stub.GatewayRequest): Promise<Stub.GatewayResponse> => {
    if (denyIps?.includes(request.clientIp)) return reply(403);
    const [, path = "", query = ""] = /^([^?]*)(.*)$/.exec(request.path)!;
    const [route] = routes
      .filter(({ prefix }) => prefix === "/" || `${path}/`.startsWith(`${prefix}/`))
      .sort((a, b) => b.prefix.length - a.prefix.length);
    if (route === undefined) return reply(404);

    const sent = Object.entries(request.headers).map(
      ([name, it]) => [name.toLowerCase(), it] as const,
    );
    const headers = Object.fromEntries(
      sent.filter(([name]) => !/^x-(api-key|consumer-id)$/.test(name)),
    );
    if (route.scope !== undefined) {
      const consumer = consumers.find(
        ({ apiKey }) => apiKey === Object.fromEntries(sent)["x-api-key"],
      );
      if (consumer === undefined) return reply(401);
      if (!consumer.scopes.includes(route.scope)) return reply(403);
      headers["x-consumer-id"] = consumer.id;
    }

    const { requests = Infinity, windowMs = 1 } = route.limit ?? {};
    const waitMs = windowMs - (scheduler.now() % windowMs);
    const caller = headers["x-consumer-id"] ?? request.clientIp;
    const bucket = `${route.prefix} ${scheduler.now() + waitMs} ${caller}`;
    if (counted.filter((other) => other === bucket).length === requests) {
      return reply(429, { "retry-after-ms": `${waitMs}` });
    }
    counted.push(bucket);

    const rest = route.stripPrefix && route.prefix !== "/" ? path.slice(route.prefix.length) : path;
    const forwarded = { ...request, path: (rest || "/") + query, headers };
    return new Promise((resolve) => {
      scheduler.after(route.timeoutMs, () => resolve(reply(504)));
      Promise.resolve(forwarded)
        .then(route.upstream)
        .then(resolve, () => resolve(reply(502)));
    });
  };
  return { handle };
}
