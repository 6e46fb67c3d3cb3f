import type {
  Forward,
  Header,
  ProxyRequest,
  Rule,
} from "../../../katas/networking/reverse-proxy/stub.ts";

interface Route extends Rule {
  /** The whole path of an exact rule, or a prefix without its final slash. */
  readonly base: string;
  readonly wantedHeaders: Header[];
  readonly wantedQuery: Header[];
}

const ANY_HOST = "*";
const HOP_BY_HOP = [
  "connection",
  "keep-alive",
  "proxy-connection",
  "proxy-authenticate",
  "proxy-authorization",
  "te",
  "trailer",
  "transfer-encoding",
  "upgrade",
];

/*
 * Idea: precedence does not depend on the request. So rules are grouped by host and sorted once, and
 * a request tries its host's groups from the most specific on. The first match wins.
 *
 * Cost: one lookup per label of the host, and a scan of the rules found there.
 * Invariant: the path that is matched is the path that is forwarded, apart from a stripped prefix.
 */
export class ReverseProxy {
  readonly #byHost = new Map<string, Route[]>();

  constructor(rules: readonly Rule[]) {
    if (new Set(rules.map(({ id }) => id)).size < rules.length) throw new TypeError("repeated ID");
    for (const route of rules.map(compile).sort(byPrecedence)) {
      const host = route.host?.toLowerCase() ?? ANY_HOST;
      if (!this.#byHost.has(host)) this.#byHost.set(host, []);
      this.#byHost.get(host)!.push(route);
    }
  }

  route(request: ProxyRequest): Forward | undefined {
    const rawPath = request.target.split("?")[0]!;
    const query = request.target.slice(rawPath.length);
    const path = withoutDotSegments(rawPath);
    const parameters = query.slice(1).split("&").map(parseParameter);
    for (const pattern of patternsOf(request.host)) {
      const route = this.#byHost
        .get(pattern)
        ?.find((it) => matchesPath(it, path) && meetsConditions(it, request, parameters));
      if (route === undefined) continue;
      const rest = route.stripPrefix ? path.slice(route.base.length) : path;
      const target = (rest || "/") + query;
      return { ruleId: route.id, upstream: route.upstream, target, headers: forwarded(request) };
    }
    return undefined;
  }
}

function compile(rule: Rule): Route {
  const { id, host, path = "/", match, headers = {}, query = {} } = rule;
  if (!path.startsWith("/")) throw new TypeError(`${id}: the path must start with "/"`);
  if (host !== undefined && !/^(\*\.)?[^*]+$/.test(host)) throw new TypeError(`${id}: bad host`);
  if (match === "exact" && rule.stripPrefix) throw new TypeError(`${id}: no prefix to strip`);
  return {
    ...rule,
    base: match === "exact" ? path : path.replace(/\/$/, ""),
    wantedHeaders: Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]),
    wantedQuery: Object.entries(query),
  };
}

/** The sort is stable, so the earlier rule wins a tie. */
function byPrecedence(a: Route, b: Route): number {
  return (
    Number(b.match === "exact") - Number(a.match === "exact") ||
    b.base.length - a.base.length ||
    Number(b.method !== undefined) - Number(a.method !== undefined) ||
    b.wantedHeaders.length - a.wantedHeaders.length ||
    b.wantedQuery.length - a.wantedQuery.length
  );
}

/** For "a.b.c": "a.b.c", "*.b.c", "*.c" and "*". */
function patternsOf(host: string): string[] {
  const name = host.toLowerCase().replace(/:\d+$/, "").replace(/\.$/, "");
  const labels = name.split(".");
  return [name, ...labels.map((_, i) => ["*", ...labels.slice(i + 1)].join("."))];
}

function withoutDotSegments(path: string): string {
  const segments = path.split("/").slice(1);
  const kept: string[] = [];
  for (const [i, segment] of segments.entries()) {
    const dots = segment.replace(/%2e/gi, ".");
    if (dots === "..") kept.pop();
    if (dots !== "." && dots !== "..") kept.push(segment);
    else if (i === segments.length - 1) kept.push("");
  }
  return `/${kept.join("/")}`;
}

function parseParameter(part: string): Header {
  const [name, ...value] = part.split("=");
  return [decode(name!), decode(value.join("="))];
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll("+", " "));
  } catch {
    return text;
  }
}

function matchesPath({ base, match }: Route, path: string): boolean {
  return path === base || (match !== "exact" && path.startsWith(`${base}/`));
}

function meetsConditions(
  route: Route,
  { method, headers }: ProxyRequest,
  query: Header[],
): boolean {
  return (
    (route.method ?? method) === method &&
    route.wantedHeaders.every(([name, value]) => valuesOf(headers, name).includes(value)) &&
    route.wantedQuery.every(([name, value]) => query.find(([it]) => it === name)?.[1] === value)
  );
}

function forwarded({ headers, clientIp, host, scheme }: ProxyRequest): Header[] {
  const named = valuesOf(headers, "connection").flatMap((list) => list.split(","));
  const endToEnd = without(headers, [...HOP_BY_HOP, ...named.map((name) => name.trim())]);
  const own: Header[] = [
    ["X-Forwarded-For", [...valuesOf(endToEnd, "x-forwarded-for"), clientIp].join(", ")],
    ["X-Forwarded-Host", host],
    ["X-Forwarded-Proto", scheme],
  ];
  return [
    ...without(
      endToEnd,
      own.map(([name]) => name),
    ),
    ...own,
  ];
}

function valuesOf(headers: readonly Header[], lowercaseName: string): string[] {
  return headers.filter(([name]) => name.toLowerCase() === lowercaseName).map(([, value]) => value);
}

function without(headers: readonly Header[], names: readonly string[]): Header[] {
  const unwanted = new Set(names.map((name) => name.toLowerCase()));
  return headers.filter(([name]) => !unwanted.has(name.toLowerCase())).map((header) => [...header]);
}
