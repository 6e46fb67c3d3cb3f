/** Routes, paths and scripts for `rest-router`. */
import fc from "fast-check";
import { call, neighbors, type Script, type Step } from "kata/harness";
import type { Method } from "../../../katas/apis/rest-router/stub.ts";
import { isPattern, shapeOf } from "./model.ts";

const some = <T>(first: T, ...others: T[]): fc.Arbitrary<T> => fc.constantFrom(first, ...others);
const words = some("a", "b", "A", "", "a:b", "b*");
const fewMethods = some<Method>("GET", "POST", "HEAD");

/** Patterns of few words, so that many match one path; they shrink towards `/a`. */
const patterns: fc.Arbitrary<string> = fc
  .record({
    segments: fc.array(some("a", ":", "b", ":", "", "A", "a:b", "b*"), {
      minLength: 1,
      maxLength: 4,
    }),
    end: some("", "", "", "*"),
    names: some(["x", "y", "z", "v", "w"], ["v", "x", "w", "_1", "Y"]),
  })
  .map(({ segments, end, names }) =>
    (end === "" ? segments : [...segments.slice(1), end])
      .map((segment, i) => (/^[:*]$/.test(segment) ? `/${segment}${names[i]}` : `/${segment}`))
      .join(""),
  );

const paths: fc.Arbitrary<string> = fc
  .array(fc.oneof(words, some("%61", "a%2fb", "%2A", "%")), { minLength: 1, maxLength: 5 })
  .map((segments) => `/${segments.join("/")}`);

const adds = fc.tuple(fewMethods, patterns).map(add);
const matches = fc.tuple(fewMethods, paths).map((asked): Step => call("match", ...asked));

/**
 * Routes, then requests with a few routes in between, and then every request again. The harness's
 * `scripts` picks arguments from lists, which would reach far fewer patterns and paths.
 */
export const scripts = fc
  .tuple(
    fc.array(adds, { maxLength: 25, size: "max" }),
    fc.array(fc.oneof({ withCrossShrink: true }, { arbitrary: matches, weight: 4 }, adds), {
      minLength: 1,
      maxLength: 12,
      size: "max",
    }),
  )
  .map(([routes, rest]) =>
    story(...routes, ...rest, ...rest.filter(({ method }) => method === "match")),
  );

function story(...steps: Step[]): Script<object, Step> {
  return { setup: {}, steps };
}

export const STORIES = [
  story(
    ...["/users", "/users/:id", "/users/me"].map((pattern) => add(["GET", pattern])),
    ...["/users/me", "/users/a%2Fb", "/users/%zz", "/users/"].map((path) =>
      call("match", "GET", path),
    ),
  ),
  // A route that is added after a request changes the answer, whatever its handler.
  ...[0, "", null, undefined].map((handler) =>
    story(
      call("match", "GET", "/a"),
      call("add", "GET", "/a", handler),
      call("match", "GET", "/a"),
    ),
  ),
  // Text that routers have trimmed, cut off, decoded twice or read as a regular expression.
  ...["%20", "%EF%BF%BD", "a%20b", "a;b", "a.json", "(a)", "$&", "%5C", "%2e%2e"].map((segment) =>
    story(
      ...["/p/:id", "/w/*rest", `/s/${segment}`].map((pattern) => add(["GET", pattern])),
      ...["p", "w", "s"].map((first) => call("match", "GET", `/${first}/${segment}`)),
      call("match", "GET", "/s/a"),
    ),
  ),
];

/** Hundreds of sibling routes, a pattern of 16 segments, and a wildcard that captures 300. */
export const largeScript = fc
  .constant(320)
  .map((count) =>
    story(
      ...Array.from({ length: count }, (_, i) => add(["GET", `/r${i}/*rest`])),
      ...[0, 255, 256, count - 1].map((i) => call("match", "GET", `/r${i}/a`)),
      add(["GET", Array.from({ length: 16 }, (_, i) => `/:p${i}`).join("")]),
      call("match", "GET", "/a/b".repeat(8)),
      call("match", "GET", `/r0${"/a/b".repeat(150)}`),
    ),
  );

function add([method, pattern]: [Method, string]): Step {
  return call("add", method, pattern, pattern);
}

export const text = some(
  "a",
  "%41",
  "%2F",
  "a/b",
  "a+b",
  "a b",
  "..",
  "100%",
  "a?b#c",
  "é",
  "😀",
  "Ab",
);
export const staticText = text.map((key) => key.replaceAll("/", "-").replace(/^[:*]/, "="));
const ESCAPES = Array.from({ length: 256 }, (_, byte) => `%${byte.toString(16).padStart(2, "0")}`);
const utf8 = new TextEncoder();
const bytes = (part: string): string =>
  utf8.encode(part).reduce((all, byte) => all + ESCAPES[byte]!, "");
/** Ways to write text into a path. */
export const encoders = {
  "as encodeURIComponent does": encodeURIComponent,
  "only where required": (part: string): string => part.replaceAll(/[%/?#]/g, bytes),
  "every byte": bytes,
  "every byte, upper case": (part: string): string => bytes(part).toUpperCase(),
};
/** Truncated escapes and invalid UTF-8. */
export const BAD_ESCAPES = [
  "%",
  "%4",
  "%zz",
  "%g1",
  "%C3",
  "%C3%28",
  "%C0%AF",
  "%ED%A0%80",
  "%FF",
  "%E2%82",
];
/** `parseInt` and `Number` accept some of these, such as "%+a" and "%4 ". */
export const NEAR_ESCAPES = ["%a", "%4"]
  .flatMap(neighbors)
  .filter((escape) => /%(?![\da-f]{2})/i.test(escape));
/** These only look malformed. */
export const ODD_TEXT = ["%3F", "%23", "%2f", "%00", "%C3%A9", "é", "+", "//"];
export const NAMES = [
  "__proto__",
  "constructor",
  "hasOwnProperty",
  "toString",
  "kind",
  "length",
  "_",
];

/** Distinct patterns that match a prefix of the path `/a/a/…` of `depth` segments. */
export const overlapping = fc
  .record({
    depth: fc.integer({ min: 2, max: 6 }),
    // Each pattern's segments: the path's text, other text, a parameter or a wildcard.
    levels: fc.array(
      fc.array(
        fc.oneof(
          { arbitrary: some("a", ":"), weight: 8 },
          { arbitrary: some("*", "b", "*"), weight: 3 },
        ),
        { minLength: 6, maxLength: 6 },
      ),
      { minLength: 1, maxLength: 12 },
    ),
  })
  .map(({ depth, levels }) => {
    const all = levels.map((each) => {
      const kept = each.slice(0, depth);
      const until = kept.indexOf("*");
      const ended = until < 0 ? kept : kept.slice(0, until + 1);
      return ended.map((level, i) => `/${level}${/[:*]/.test(level) ? `p${i}` : ""}`).join("");
    });
    return { depth, patterns: [...new Set(all)] };
  });

/** Paths without their slash or with a query, and text that is easily taken for the static "/é". */
export const ODD_PATHS = [
  "",
  "a",
  "a/b",
  "%2Fa",
  "?/a",
  "/a?",
  "/a?b=1",
  "/a#",
  "/a/#b",
  "/%EF%BB%BFé",
  "/e\u0301",
  "/é%20",
  "/a%0Ab",
  ...["/a", "/é", "/a/%4a"].flatMap(neighbors),
];

/** Patterns that nearly all match the same paths. */
const dense = fc
  .tuple(fc.array(some("/a", "/:"), { minLength: 1, maxLength: 3 }), some("", "/*"))
  .map(([segments, end]) =>
    [...segments, end].map((each, i) => (/[:*]/.test(each) ? `${each}x${i}` : each)).join(""),
  );

/** Routes of different shapes, the same in another order, and paths to compare the two at. */
export const reordered = fc
  .uniqueArray(fc.tuple(some<Method>("GET", "GET", "HEAD"), fc.oneof(patterns, dense)), {
    minLength: 1,
    maxLength: 8,
    size: "max",
    selector: ([method, pattern]) => `${method} ${shapeOf(pattern)}`,
  })
  .chain((routes) =>
    fc.record({
      routes: fc.constant(routes),
      again: fc.shuffledSubarray(routes, { minLength: routes.length }),
      asked: fc.array(fc.oneof(paths, some("/a", "/a/a", "/a/a/a")), {
        minLength: 1,
        maxLength: 6,
      }),
    }),
  );

/** Separated by spaces; the first is the empty string. */
const REFUSED_TEXT =
  " a a/b /: /* /a/: /:1a /:a-b /:é /:a:b /*a.b /:a\n /**a /*a/b /*a/ /*a/*b /:a/:a /:a/x/*a";
export const BAD_PATTERNS: readonly string[] = [
  ...REFUSED_TEXT.split(" "),
  ...["/:ab/*c", "/:ab/:a"].flatMap(neighbors).filter((pattern) => !isPattern(pattern)),
];
