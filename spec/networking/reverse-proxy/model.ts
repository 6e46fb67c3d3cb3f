/** A proxy that filters all rules and sorts what is left. */
import type {
  Forward,
  Header,
  ProxyRequest,
  Rule,
} from "../../../katas/networking/reverse-proxy/stub.ts";

export const HOP_BY_HOP = `Connection Keep-Alive Proxy-Connection Proxy-Authenticate
  Proxy-Authorization TE Trailer Transfer-Encoding Upgrade`.split(/\s+/);

function parameter(query: string, name: string): string | undefined {
  const parts = query.slice(1).replaceAll("+", " ").split("&");
  const pairs = parts.map((part) => /^([^=]*)=?(.*)$/.exec(part)!.slice(1).map(decoded));
  return pairs.find((pair) => pair[0] === name)?.[1];
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function naiveRoute(rules: readonly Rule[], request: ProxyRequest): Forward | undefined {
  const [, rawPath = "", query = ""] = /^([^?]*)(.*)$/.exec(request.target)!;
  const path = removeDotSegments(rawPath);
  const host = /^(.*?)\.?(:\d+)?$/.exec(request.host.toLowerCase())![1]!;
  const [rule] = rules
    .filter(
      (it) =>
        (it.host === undefined ||
          same(it.host, host) ||
          (it.host[0] === "*" && host.endsWith(it.host.slice(1).toLowerCase()))) &&
        (it.match === "exact"
          ? path === (it.path ?? "/")
          : `${path}/`.startsWith(`${prefixOf(it)}/`)) &&
        (it.method === undefined || it.method === request.method) &&
        Object.entries(it.headers ?? {}).every(([name, value]) =>
          request.headers.some((sent) => same(sent[0], name) && sent[1] === value),
        ) &&
        Object.entries(it.query ?? {}).every(([name, value]) => parameter(query, name) === value),
    )
    .sort((a, b) => rankOf(b) - rankOf(a));
  if (rule === undefined) return undefined;
  const target = (path.slice(rule.stripPrefix ? prefixOf(rule).length : 0) || "/") + query;
  return { ruleId: rule.id, upstream: rule.upstream, target, headers: headersOf(request) };
}

/** The criteria of rule 6 as the digits of a number in base 100. */
function rankOf(rule: Rule): number {
  return [
    rule.host === undefined ? 0 : rule.host[0] === "*" ? rule.host.length : 99,
    rule.match === "exact" ? 99 : prefixOf(rule).length,
    rule.method === undefined ? 0 : 1,
    Object.keys(rule.headers ?? {}).length,
    Object.keys(rule.query ?? {}).length,
  ].reduce((rank, digit) => 100 * rank + digit);
}

function prefixOf({ path = "/" }: Rule): string {
  return path.endsWith("/") ? path.slice(0, -1) : path;
}

/** The two buffers of RFC 3986, section 5.2.4; steps A and D do not apply to an absolute path. */
function removeDotSegments(path: string): string {
  let [input, output] = [path, ""];
  while (input !== "") {
    const segment = /^\/[^/]*/.exec(input)![0];
    const dots = segment.toLowerCase().replaceAll("%2e", ".");
    input = input.slice(segment.length);
    if (dots === "/." || dots === "/..") input ||= "/";
    else output += segment;
    if (dots === "/..") output = output.slice(0, Math.max(0, output.lastIndexOf("/")));
  }
  return output;
}

function headersOf({ headers, clientIp, host, scheme }: ProxyRequest): Header[] {
  const named = headers.flatMap(([name, list]) =>
    same(name, "connection") ? list.split(/[\s,]+/) : [],
  );
  const kept = headers.filter(([name]) => ![...HOP_BY_HOP, ...named].some((it) => same(it, name)));
  const chain = kept.filter(([name]) => same(name, "x-forwarded-for")).map(([, value]) => value);
  return [
    ...kept.filter(([name]) => !/^x-forwarded-(for|host|proto)$/i.test(name)),
    ["X-Forwarded-For", [...chain, clientIp].join(", ")],
    ["X-Forwarded-Host", host],
    ["X-Forwarded-Proto", scheme],
  ];
}

function same(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}
