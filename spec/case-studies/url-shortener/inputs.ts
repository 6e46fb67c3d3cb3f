/** Scripts of calls for `url-shortener`. */
import fc from "fast-check";
import {
  arg,
  call,
  callAt,
  FRAGILE_URL,
  fragileText,
  type Script,
  scripts,
  type Step,
} from "kata/harness";
import type { UrlRecord } from "../../../katas/case-studies/url-shortener/stub.ts";

export interface Setup {
  readonly cacheSize: number;
  /** What `nextKey` returns first. After these come new-1, new-2 and so on. */
  readonly nextKeys?: readonly string[];
  /** What the store holds at the start. */
  readonly stored?: readonly UrlRecord[];
}
type Story = Script<Setup, Step>;

const PAGE = "https://a.com";
/** Few keys, so that aliases, generated keys and lookups meet. All are valid aliases. */
const key = arg.key(["sale", "news", "sale", "new-1"], ["Sale", "0000", "Z".repeat(32)]);
const apiKey = arg.oneOf(
  ["ann-1", "ann-2", "ann-1", "bob-1"],
  ["nobody", "ann", "Ann-1", "anna-1", "ANN-1"],
);
const url = arg.wide(
  arg.value([PAGE, "http://b.com/", FRAGILE_URL], []),
  fragileText().map((text) => `${PAGE}/?q=${text.replaceAll(/[^!-~]/g, "")}`),
);
const lifetimeMs = arg.optional(arg.integer(1, 1e14, [2, 1, 3, 10]));
export const old = (name: string, expiresAtMs: number | null = null): UrlRecord => ({
  key: name,
  url: "https://old.com",
  owner: "ann",
  expiresAtMs,
});

export const mixed = scripts<Setup>({
  setup: {
    cacheSize: arg.integer(0, 1_000_000, [2, 1, 3]),
    nextKeys: arg.optional([["sale"], ["news", "sale", "sale"]]),
    stored: arg.optional([
      [old("sale", 2), old("news")],
      [old("sale", 0), old("new-1", 5)],
    ]),
  },
  writes: {
    createAlias: [4, apiKey, url, key, lifetimeMs],
    deleteUrl: [2, apiKey, key],
    createGenerated: [2, apiKey, url, lifetimeMs],
    cleanup: [1, arg.integer(1, 1_000_000, [1, 2])],
  },
  reads: { records: 1, getUrl: [8, key], clicks: [3, apiKey, key], nextKeyCalls: 1 },
  gapsMs: [0, 0, 0, 1, 1, 2],
  historySteps: 400,
  maxSize: 300,
  // Owners whose names look alike.
  stories: ["Ann-1", "anna-1"].map((other) => ({
    setup: { cacheSize: 2, stored: [old("sale")] },
    steps: ["clicks", "deleteUrl"].map((method) => call(method, other, "sale")),
  })),
});

/** A link is followed, ends in some way at its expiry, and its key may be used again. */
export const lifeCycles = mixed.with({
  stories: [
    callAt(99, "deleteUrl", "ann-2", "sale"),
    callAt(100, "getUrl", "sale"),
    callAt(100, "clicks", "bob-1", "sale"),
    callAt(100, "cleanup", 1),
    callAt(100, "records"),
  ].flatMap((ending) =>
    ["createAlias", "createGenerated"].map((create) => ({
      setup: { cacheSize: 2, nextKeys: ["sale"] },
      steps: [
        callAt(0, "createAlias", "ann-1", PAGE, "sale", 100),
        callAt(99, "getUrl", "sale"),
        ending,
        callAt(
          100,
          create,
          "bob-1",
          "https://b.com",
          ...(create === "createAlias" ? ["sale"] : []),
        ),
        callAt(100, "getUrl", "sale"),
        callAt(100, "clicks", "bob-1", "sale"),
      ],
    })),
  ),
});

const visits = (...keys: string[]): Step[] => keys.map((it) => call("getUrl", it));
const MANY = Array.from({ length: 300 }, (_, i) => `new-${i + 1}`);

/** Each call that looks at a link, cached or not. Later redirects show whether it counted as a use. */
export const redirects = mixed.with({
  reads: { getUrl: [20, key] },
  stories: [
    ...["sale", "shop"].flatMap((seen) =>
      [
        call("getUrl", seen),
        call("clicks", "ann-1", seen),
        call("deleteUrl", "bob-1", seen),
        call("createAlias", "bob-1", PAGE, seen),
        call("createGenerated", "bob-1", PAGE),
      ].map((look) => ({
        setup: { cacheSize: 2, nextKeys: [seen], stored: [old("sale"), old("news"), old("shop")] },
        steps: [
          ...visits("sale", "news"),
          look,
          ...visits("shop", "news", "sale"),
          call("clicks", "ann-1", "sale"),
        ],
      })),
    ),
    {
      setup: { cacheSize: 299 },
      steps: [
        ...MANY.map(() => call("createGenerated", "ann-1", PAGE)),
        ...visits(...MANY, "new-2", "new-1"),
      ],
    },
    // The longest URL, under generated keys that no alias could be.
    ...["7", "a.b", "123e4567-e89b-12d3-a456-426614174000"].map((name) => ({
      setup: { cacheSize: 1, nextKeys: [name] },
      steps: [
        call("createGenerated", "ann-1", `${PAGE}/`.padEnd(2_048, "x")),
        ...visits(name, name),
        call("clicks", "ann-1", name),
        call("deleteUrl", "ann-1", name),
      ],
    })),
  ],
});

export const collisions = mixed.with({
  setup: { nextKeys: [["sale"], ["news", "sale", "sale"]] },
  writes: { createGenerated: [8, apiKey, url, lifetimeMs] },
  stories: [
    {
      setup: { cacheSize: 2, nextKeys: Array<string>(1_100).fill("sale"), stored: [old("sale")] },
      steps: [call("createGenerated", "ann-1", PAGE), call("records")],
    },
  ],
});

/** A sweep leaves one of two expired links behind, and the clock steps back. */
export const stepsBack = fc
  .constantFrom(
    callAt(50, "getUrl", "news"),
    callAt(50, "createUrl", "ann-1", PAGE, { expiresAtMs: 100 }),
  )
  .map((step): Story => ({
    setup: { cacheSize: 2, stored: [old("sale", 100), old("news", 100)] },
    steps: [callAt(100, "cleanup", 1), step],
  }));

const attempt = (...args: unknown[]): Step => callAt(100, "createUrl", ...args);

export const oddNames = fc
  .constantFrom("constructor", "__proto__", "toString")
  .map((name): Story => ({
    setup: { cacheSize: 2 },
    steps: [
      attempt(name, PAGE),
      attempt("ann-1", PAGE, { alias: name }),
      ...visits(name, name),
      ...["clicks", "deleteUrl"].flatMap((it) => [call(it, name, name), call(it, "ann-1", name)]),
    ],
  }));

const oddUrls = [
  ["", "a.com", "//a.com", "javascript:alert(1)", "ftp://a.com", "httpss://a.com", "httpſ://a.com"],
  ["http:/a.com", "http:a.com", "http://", "http:///a", "http://?a", "http://#a", "x:http://a.com"],
  ["http://u:p@a.com", "http://@", "http://a.com@", "http://a.com\\@b.com/"],
  [" http://a.com", "http://a.com ", "http://a.com/a b", "http://a.com\n", "http://a.com/\r\nX:1"],
  ["http://é.com", "http://a.com/\u007f", "http://a.com/😀"],
  // These are valid.
  ["http://a", "hTTp://a.com", "https://a.com/@me", "https://a.com?@", "https://a.com#@"],
  ["http://!~", "http://:", "http://[::1]:80/%zz", "http://a.com/%7e/../http://u@b.com"],
  // The longest valid URL, and one more.
  [2_048, 2_049].map((length) => `${PAGE}/`.padEnd(length, "x")),
].flat();
const oddAliases = [
  ["", "abc", "a b c", "sale\n", " sale", "a/bc", "a.bc", "ab^c", "café", "\u212aelvin"],
  ["a-_9", "Z".repeat(33), undefined],
].flat();
const oddExpiries = [0, -1, 99, 100, 101, 100.5, 1e15, Number.NaN, Infinity, -Infinity, undefined];

/** Each odd argument alone, and then each fault together with all that are checked after it. */
export const oddArguments: Story[] = [
  ...oddUrls.map((odd) => attempt("ann-1", odd)),
  ...oddAliases.map((alias) => attempt("ann-1", PAGE, { alias })),
  ...oddExpiries.map((expiresAtMs) => attempt("ann-1", PAGE, { expiresAtMs })),
  attempt("nobody", "a.com", { alias: "abc", expiresAtMs: 100 }),
  attempt("ann-1", "a.com", { alias: "abc", expiresAtMs: 100 }),
  ...["abc", "sale", "news"].map((alias) => attempt("ann-1", PAGE, { alias, expiresAtMs: 100 })),
].map((step) => ({
  setup: { cacheSize: 2, stored: [old("sale"), old("news", 1)] },
  steps: [step, call("records"), call("nextKeyCalls")],
}));
