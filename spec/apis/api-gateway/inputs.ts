/** Timelines of `api-gateway`. A step is `handle(clientIp, path, headers, method)`. */
import { arg, awkward, call, type Choices, type Domain } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { Consumer, RouteConfig } from "../../../katas/apis/api-gateway/stub.ts";

export type Route = Omit<RouteConfig, "upstream">;
export interface Setup {
  readonly route1: Route;
  readonly route2?: Route | undefined;
  readonly route3?: Route | undefined;
  /** What the gateway's clock shows when the timeline starts. */
  readonly startMs?: number | undefined;
  readonly extraConsumer?: Consumer;
}

export const DENIED_IP = "198.51.100.9";
export const CONSUMERS: readonly Consumer[] = [
  { id: "ana", apiKey: "k1", scopes: ["read", "write"] },
  { id: "bo", apiKey: "K1", scopes: ["read"] },
  { id: "192.0.2.1", apiKey: "k3", scopes: ["reader", "write"] },
];

const ONCE_A_DAY = { requests: 1, windowMs: 86_400_000 };
const LIMITS = [{ requests: 1, windowMs: 10 }, { requests: 2, windowMs: 7 }, ONCE_A_DAY];
const scope = arg.optional(["read", "write"]);
const stripPrefix = arg.optional([true, false]);
const timeoutMs = arg.wide([10, 1, 30], awkward.timeMs(1, 100_000));

function route(prefix: string[], limit: Choices<Route["limit"]>): Domain<Route> {
  const drawn = arg.options({ prefix, scope, limit, stripPrefix, timeoutMs }) as Domain<Route>;
  // All pairs of three routes would be too many to sweep, so the only edge has every option.
  return { ...drawn, edges: [{ ...drawn.largest, scope: "read", stripPrefix: true }] };
}

const IPS = ["192.0.2.1", "192.0.2.2"];
const PATHS =
  "/a/ /a? /a?x=/a/b /a/b?a?b /a/b/ /a/b/a/b /a//b /a/ba /ab /a.b /axb /A / /?/a //a".split(" ");
const KEY = { "x-api-key": "k1" };
const KEYS = [KEY, KEY, { "X-API-Key": "K1" }, { "X-Api-Key": "k3" }];
const BAD_KEYS = [{}, { "x-api-key": "k2" }, { "x-api-key": "" }];
const FORGED = [{}, KEY].flatMap((key) => [
  { ...key, "x-consumer-id": "admin" },
  { "X-Consumer-ID": "root", ...key, "x-consumer-id": "" },
]);
const MORE = {
  ...KEY,
  Accept: "Text/Plain",
  "x-empty": "",
  "X-Consumer-Region": "eu",
  "x-api-key-id": "7",
  Authorization: "a",
};

export const mixed = timelines<Setup>({
  // A longer prefix comes after a shorter one that also matches, and before another.
  setup: {
    route1: route(["/a"], LIMITS),
    route2: route(["/a/b", "/a/b/a", "/a.b"], arg.optional(LIMITS)),
    route3: route(["/b", "/", "/ab"], arg.optional(LIMITS)),
    startMs: arg.optional([3, 1_700_000_000_001]),
  },
  writes: {
    handle: [
      9,
      arg.key([...IPS, DENIED_IP, ...IPS], [`${DENIED_IP}0`, "2001:db8::1"]),
      arg.oneOf(["/a", "/c", "/a/b", "/b", "/a"], PATHS),
      arg.oneOf<object>([...KEYS, ...BAD_KEYS], [...FORGED, MORE]),
      arg.optional(["POST"]),
    ],
  },
  ports: { upstream: { throws: true, results: arg.oneOf([200, 500], [302, 404, 429, 502]) } },
  waitsMs: [10, 9, 1, 3],
  races: ["same tick"],
  maxSteps: 16,
  historySteps: 600,
});

/** Requests with these paths and headers from two addresses. */
function sending(paths: string[], headers: object[]): { handle: [number, ...Choices[]] } {
  return { handle: [12, IPS, paths, headers] };
}
const oneRoute = { route2: [undefined], route3: [undefined] };
const request = call("handle", IPS[0], "/a", KEY);

/** Public routes without limits, and all the paths. */
export function paths(strips: boolean[]): typeof mixed {
  const open = (...prefix: string[]): Domain<Route> =>
    arg.options({ prefix, stripPrefix: strips, timeoutMs: [10] }) as Domain<Route>;
  return mixed.with({
    setup: { route1: open("/a"), route2: open("/a/b", "/a/b/a", "/a.b"), route3: open("/", "/ab") },
    writes: sending(["/a", "/a/b", "/c", ...PATHS], [{}, MORE]),
  });
}

export const identities = mixed.with({
  setup: { ...oneRoute, route1: arg.options<Route>({ prefix: ["/a"], scope, timeoutMs }) },
  writes: sending(["/a"], [...KEYS, ...FORGED, MORE]),
});

export const quotas = mixed.with({
  writes: sending(["/a", "/a", "/b"], KEYS),
  // A request counts however it ends, and for its consumer wherever it comes from.
  stories: [
    [event.throwNext("upstream"), request],
    [request, event.reject("upstream")],
    [request, event.wait(10)],
  ].map((first) => ({
    setup: { route1: { prefix: "/a", scope: "read", limit: ONCE_A_DAY, timeoutMs: 10 } },
    steps: [...first, call("handle", IPS[1], "/a", KEY)],
  })),
});

export const failures = mixed.with({
  setup: { ...oneRoute, route1: arg.options<Route>({ prefix: ["/a"], timeoutMs }) },
  writes: { handle: [4, IPS, ["/a"], [{}]] },
  stories: [
    {
      setup: { route1: { prefix: "/a", timeoutMs: 10 } },
      steps: [event.throwNext("upstream"), request],
    },
  ],
});

export const oddNames = mixed.with({
  setup: { extraConsumer: [{ id: "__proto__", apiKey: "k4", scopes: ["read", "write"] }] },
  writes: sending(
    ["/a", "/constructor", "/a/__proto__"],
    ["k4", "constructor"].map((key) => ({ "x-api-key": key })),
  ),
});
