/** Scripts of calls for `crawl-frontier`. */
import {
  arg,
  awkward,
  callAt,
  neighbors,
  scripts,
  type TimedCall,
  verbatim,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/case-studies/crawl-frontier/stub.ts";

export type Setup = Omit<Stub.FrontierOptions, "clock">;

const LATEST = { ...verbatim("latest URL"), at: -1 };
const PREVIOUS = { ...verbatim("previous URL"), at: -2 };

/** Lets `done` name a URL that `next` has returned. */
export function withFetches(frontier: Stub.Frontier): object {
  const fetched: string[] = [];
  return withSteps(frontier, {
    next(): unknown {
      const url = frontier.next();
      if (typeof url === "string") fetched.push(url);
      return url;
    },
    done(which: string | typeof LATEST, ...rest: [number?]): unknown {
      const url = typeof which === "string" ? which : fetched.at(which.at);
      return frontier.done(url ?? "http://unknown.test/", ...rest);
    },
  });
}

const pagesOf = (hosts: string, paths: string): string[] =>
  paths.split("").flatMap((path) => hosts.split("").map((it) => `http://${it}.test/${path}`));
const SPELLINGS = [
  "http://a.test/x",
  "http://a.test/x#top",
  "http://a.test/x#",
  "HTTP://A.Test/x",
  "http://a.test/X",
  "https://a.test/x",
  "hTTpS://a.TEST/x",
  "http://a.test/x#!/a",
  "http://a.test/x/",
  "http://a.test/x?p=1#a/b#c",
  "http://a.test/x?p=2",
  "http://a.test/?to=http://B.test/",
  "http://www.a.test/x",
];
/** All are different pages. */
const LOOKALIKES = [
  "",
  "x?",
  "/x",
  "x?P=2",
  "x?p=2&q=1",
  "x?q=1&p=2",
  "index.html",
  "x?utm_source=a",
  ...awkward.longKeys(4_201),
].map((rest) => `http://a.test/${rest}`);
/** Each pair of URLs has the same 32-bit hash: with the factor 31 or 33, or in FNV-1a. */
const COLLIDING = ["Aa", "BB", "Ab", "BA", "1cac81f6d3", "1d304c5e52"].map(
  (rest) => `http://a.test/${rest}`,
);
/** Small edits of a path, without those that are malformed or left to the candidate. */
const NEAR_PATHS = neighbors("a/b.html?p=1&q#top")
  .filter((rest) => /^[\w/.?&=#,:;+-]+$/.test(rest) && !/\.\.|(^|\/)\.\//.test(rest))
  .map((rest) => `http://a.test/${rest}`);
const [A1, A2, B1, B2] = ["a.test/1", "a.test/2", "b.test/1", "b.test/2"].map(
  (it) => `http://${it}`,
);
const setup = { delayMs: 10 };
const which = [LATEST, LATEST, LATEST, PREVIOUS, A1];
const times = (length: number, make: (i: number) => TimedCall[]): TimedCall[] =>
  Array.from({ length }, (_, i) => make(i)).flat();
const add = (url: unknown, priority = 0): TimedCall => callAt(0, "add", url, priority);
const ask = (...at: number[]): TimedCall[] =>
  at.flatMap((ms) => [callAt(ms, "nextAt"), callAt(ms, "next")]);

export const mixed = scripts<Setup>({
  setup: { delayMs: arg.integer(0, 1e10, [10, 0, 3]) },
  writes: {
    add: [6, arg.oneOf(pagesOf("abc", "12345"), SPELLINGS), arg.integer(0, 9, [0, 5, 9])],
    next: [5],
    done: [4, which, arg.optional(arg.integer(0, 1e10, [20, 2]))],
  },
  reads: { nextAt: [2] },
  gapsMs: [0, 0, 0, 1, 3, 10],
  // The sweep would add one URL again and again. A story fills a frontier instead.
  maxSize: 2,
  historySteps: 200,
  stories: [
    {
      // Two hosts that wait for their turn get better pages, with no `next` in between.
      setup,
      steps: [
        ...pagesOf("abcde", "1").map((url) => add(url)),
        callAt(0, "nextAt"),
        add("http://e.test/2", 1),
        add(B2, 4),
        ...times(5, () => [callAt(0, "next")]),
      ],
    },
    {
      // 300 hosts are fetched together, and rest together.
      setup,
      steps: [
        ...times(300, (i) => [add(`http://h${i}.test/1`, i % 10), add(`http://h${i}.test/2`)]),
        ...times(300, () => [callAt(0, "next")]),
        ...times(300, (i) => [callAt(1e14 - 99, "done", `http://h${i}.test/1`, i % 20)]),
        ...ask(1e14 - 90, 1e14 - 89, 1e14),
        callAt(1e14, "add", "http://h0.test/1", 0),
      ],
    },
  ],
});

export const spellings = mixed.only("add", "next", "done").with({
  setup: { delayMs: [0] },
  writes: { add: [6, SPELLINGS, [0, 5]], done: [4, [LATEST]] },
  stories: [
    ...SPELLINGS.map((url) => ({
      setup,
      steps: [
        add(url),
        callAt(0, "next"),
        callAt(0, "done", LATEST),
        ...[...SPELLINGS, ...LOOKALIKES].map((it) => add(it)),
      ],
    })),
    { setup, steps: COLLIDING.map((url) => add(url)) },
    {
      setup: { delayMs: 0 },
      steps: NEAR_PATHS.flatMap((url) => [add(url), callAt(0, "next"), callAt(0, "done", LATEST)]),
    },
  ],
});

const first = [add(A1), callAt(0, "next")];
export const polite = mixed.with({
  writes: { add: [6, pagesOf("ab", "12345"), [0]] },
  reads: { nextAt: [0] },
  stories: [
    [...first, add("https://a.test/2"), add(B1), callAt(0, "next"), callAt(99, "next")],
    [...first, add(A2), callAt(0, "done", A2), callAt(0, "done", A1), callAt(1, "done", A1)],
    [...first, add(B1), callAt(0, "done", A1), callAt(0, "next")],
    ...[[], [2], [20]].map((asked) => [
      ...first,
      callAt(5, "done", A1, ...asked),
      callAt(6, "add", A2, 0),
      ...[14, 15, 24, 25].map((ms) => callAt(ms, "next")),
    ]),
    [
      ...first,
      add(A2),
      callAt(0, "done", A1, 1e10),
      callAt(1e10 - 1, "next"),
      callAt(1e10, "next"),
    ],
    ["a.test", "a.test.org", "aa.test", "a-a.test", "a.a.test", "a1.test", "www.a.test"].flatMap(
      (host) => [add(`http://${host}/`), callAt(0, "next")],
    ),
  ].map((steps) => ({ setup, steps })),
});

export const ranked = mixed.with({
  setup: { delayMs: [0, 3] },
  writes: { add: [12, pagesOf("abcde", "123"), [0, 5, 9]] },
  reads: { nextAt: [0] },
  stories: [
    // A host that is already waiting for its turn gets a better page.
    [add("http://c.test/", 9), add(A1, 5), add(B1, 1), callAt(0, "next"), add(B2, 9)],
    pagesOf("dacb", "1").map((url) => add(url)),
  ].map((steps) => ({ setup, steps: [...steps, ...times(3, () => [callAt(0, "next")])] })),
});

/** Two frontiers soon get the same URL. */
export const fewPages = mixed.with({ writes: { add: [8, pagesOf("ab", "12"), [0]] } });

export const wakeUps = mixed.with({
  reads: { nextAt: [8] },
  stories: [[], [add(A2)]].map((more) => ({
    setup,
    steps: [...first, ...more, ...ask(0), callAt(0, "done", A1), ...ask(9, 12)],
  })),
});
