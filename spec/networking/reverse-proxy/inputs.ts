/** Rules and requests of `reverse-proxy`. A request lists only what differs from a plain GET of "/". */
import fc from "fast-check";
import { call, type Script, type Step } from "kata/harness";
import type { ProxyRequest, Rule } from "../../../katas/networking/reverse-proxy/stub.ts";
import { HOP_BY_HOP } from "./model.ts";

type Conditions = Omit<Rule, "id" | "upstream">;
type Varying = Record<string, fc.Arbitrary<unknown>>;
type Routing = Script<Rule[], Step>;

function story(rules: Conditions[], ...requests: Partial<ProxyRequest>[]): Routing {
  const setup = rules.map((rule, i) => ({ id: `r${i}`, upstream: `u${i % 2}`, ...rule }));
  return { setup, steps: requests.map((request) => call("route", request)) };
}

/**
 * Each rule has a few of the varying fields, and each request all of them. Not `scripts`, which picks
 * a setup from lists: a failure must shrink to the rules and headers that matter.
 */
function varying(rule: Varying, request: Varying, maxLength = 5): fc.Arbitrary<Routing> {
  const rules = fc
    .tuple(fc.record(rule), fc.subarray(Object.keys(rule)))
    .map(([all, few]): Conditions => Object.fromEntries(few.map((name) => [name, all[name]])))
    .filter(({ match, stripPrefix }) => !(match === "exact" && stripPrefix));
  const requests = fc.array(fc.record(request, { noNullPrototype: true }), {
    minLength: 1,
    maxLength: 6,
  });
  return fc
    .tuple(fc.array(rules, { minLength: 1, maxLength, size: "max" }), requests)
    .map(([setup, sent]) => story(setup, ...sent));
}

/** One of the words. "-" stands for the empty text. */
function any(words: string): fc.Arbitrary<string> {
  return fc.constantFrom(...words.split(" ").map((word) => (word === "-" ? "" : word)));
}

function targets(segments: string, queries = "-"): fc.Arbitrary<string> {
  return fc
    .tuple(fc.array(any(segments), { maxLength: 4 }), any(queries))
    .map(([path, query]) => `/${path.join("/")}${query}`);
}

/** A list of headers, each written as "Name:value". */
function headers(...lines: string[]): fc.Arbitrary<string[][]> {
  return fc.array(fc.constantFrom(...lines).map((line) => line.split(":")));
}

const host = any("a.shop.io *.shop.io *.IO Shop.io *.a.shop.io [::1] io");
const sentHost = fc
  .tuple(any("a.shop.io shop.io A.SHOP.io b.a.shop.io myshop.io io [::1]"), any("- :8080 . .:443"))
  .map((parts) => parts.join(""));
const path = any("/a /a/ / /a/b /a/b/ /ab /b");
const match = any("prefix exact");
const stripPrefix = fc.constantFrom(true, true, false);
const conditions = {
  method: any("GET GET POST get"),
  headers: fc.constantFrom({ "X-A": "v" }, { "x-a": "v", TE: "w" }, {}, { "x-a": "" }),
  query: fc.constantFrom({ q: "1" }, { q: "1", r: "" }, {}),
};
const request = {
  method: conditions.method,
  target: targets("a b a b ..", "?q=1&r - ?q=1 ?r=&q=2"),
  headers: headers("x-A:v", "X-A:V", "te:w", "x-a:", "x-b:v"),
};

export const paths = varying({ path, match }, { target: targets("a b ab A -", "- ?/b") });
export const hosts = varying({ host }, { host: sentHost });
export const conditional = varying(conditions, request, 8);
export const mixed = fc.oneof(
  varying({ ...conditions, host, path, match, stripPrefix }, { ...request, host: sentHost }, 12),
  conditional,
);
export const dotted = varying(
  { path },
  { target: targets("a b .. . - %2e %2E%2e .%2E ... a%2e ..%2Fa %252e %61") },
);
export const stripped = varying(
  { path, stripPrefix },
  { target: targets("a a b - .", "- ? ?Q=%2e+/../?") },
);

const hops = HOP_BY_HOP.flatMap((name) => [`${name}:1`, `${name.toUpperCase()}:1`]);
const named = ["Accept:1", "X-Secret:Accept", "x-secret:", "Cookie:1", "Tea:1"];
const lists = ["Connection:", "Connection:close, X-SECRET", "connection:cookie ,\taccept,te,Tea"];
export const hopping = varying(
  {},
  { headers: fc.oneof(headers(...hops, ...named), headers(...lists, ...named)) },
  1,
);

const forwarded = headers(
  "X-Forwarded-For:198.51.100.7",
  "x-forwarded-for:203.0.113.1,203.0.113.2",
  "X-FORWARDED-HOST:other.example",
  "X-Forwarded-Proto:ftp",
  "X-Forwarded-Port:1",
  "Connection:X-Forwarded-For, X-Forwarded-Host",
);
export const chains = varying(
  {},
  { headers: forwarded, host: sentHost, scheme: any("http https") },
  1,
);

const inherited = any("constructor __proto__");
export const oddNames = inherited.map((name) =>
  story(
    [{}, { query: { [name]: "1" } }, { headers: { [name]: "1" } }],
    { host: name, target: `/${name}` },
    { target: `/?${name}=1` },
    { headers: [[name, "1"]] },
  ),
);

const NEAR_A = ["/a", "/a?q", "/a/", "/a/b", "/ab"].map((target) => ({ target }));
export const nearMisses = ["/a", "/a/"].map((it) =>
  fc.constant(story([{ path: it, stripPrefix: true }], ...NEAR_A)),
);

const many = Array.from({ length: 300 }, (_, i) => [{ host: `h${i}` }, { path: `/p${i}` }]).flat();
const forty = Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`q${i}`, ""]));
/** Ties that chance rarely draws, in both orders; a fallback; a repeated header; many rules. */
export const rankings = [
  [
    { path: "/a", method: "GET" },
    { path: "/a", match: "exact" as const },
  ],
  [{ path: "/a" }, { path: "/a/" }],
  [{ path: "/a" }, { host: "*.io" }],
]
  .flatMap((rules) => [rules, rules.toReversed()].map((it) => story(it, { target: "/a" })))
  .concat(story([{ host: "a.shop.io", path: "/b" }, { host: "*.io" }], {}))
  .concat(story([{ headers: { a: "2" } }], { headers: ["1", "2", "3"].map((it) => ["A", it]) }))
  .concat(story(many, { host: "h0" }, { host: "h299" }, { target: "/p0" }, { target: "/p299" }))
  .concat(
    // No number of lesser conditions outweighs a greater one.
    [
      [{ query: forty }, { headers: { q0: "" } }],
      [{ headers: forty }, { method: "PUT" }],
    ].map((rules) =>
      story(rules, {
        method: "PUT",
        target: `/?${Object.keys(forty).join("&")}`,
        headers: Object.entries(forty),
      }),
    ),
    ["2001:db8::1", "::ffff:192.0.2.1", "198.51.100.7"].map((clientIp) =>
      story([{}], { clientIp, headers: [["X-Forwarded-For", "198.51.100.7"]] }),
    ),
    story(
      [{}],
      { target: "//a/b" },
      { target: "/a/..;/b" },
      {
        headers: [
          ["Connection", "Upgrade"],
          ["Upgrade", "websocket"],
          ["TE", "trailers"],
        ],
      },
    ),
  )
  .map((it) => fc.constant(it));
