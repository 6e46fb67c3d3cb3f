/** Requests for `static-content`. Each header comes with its meaning, so the model needs no parser. */
import fc from "fast-check";
import { type Verbatim, verbatim } from "kata/harness";

/** Prints as the header's text. */
export interface Header<Meaning> extends Verbatim {
  readonly means: Meaning;
}
/** Whether the byte at a position is asked for. */
type Wanted = (position: number, size: number) => boolean;

export interface Exchange {
  readonly fileSize: number;
  readonly method: string;
  /** Each of the three conditions means whether it names the file's present version. */
  readonly "if-none-match"?: Header<boolean>;
  readonly "if-modified-since"?: Header<boolean>;
  readonly "if-range"?: Header<boolean>;
  readonly range?: Header<Wanted | undefined>;
}

export const PLAIN = { fileSize: 10, method: "GET" };

/** The date is RFC 9110's example; the milliseconds would round it up. */
export const MODIFIED_AT_MS = 784_111_777_623;
export const DATE = "Sun, 06 Nov 1994 08:49:37 GMT";
const SECOND_BEFORE = "Sun, 06 Nov 1994 08:49:36 GMT";
const SECOND_AFTER = "Sun, 06 Nov 1994 08:49:38 GMT";

export function header<Meaning>(text: string, means: Meaning): Header<Meaning> {
  return { ...verbatim(text), means };
}

export function conditions(current: string[], other: string[]): Header<boolean>[] {
  return [
    ...current.map((text) => header(text, true)),
    ...other.map((text) => header(text, false)),
  ];
}

export const TAG_LISTS = conditions(
  ["<etag>", "W/<etag>", "*", '"old", <etag>', '<etag>,"old"', 'W/"a", W/<etag>, "c"'],
  ['"old"', 'W/"old", "older"'],
);
// As text, Friday sorts before Sunday, and Wednesday after.
export const DATES = conditions(
  [DATE, SECOND_AFTER, "Fri, 01 Jan 2010 00:00:00 GMT"],
  [SECOND_BEFORE, "Wed, 01 Jan 1992 00:00:00 GMT"],
);
export const VERSIONS = conditions(
  ["<etag>", DATE],
  ["W/<etag>", '"old"', "*", '"old", <etag>', SECOND_BEFORE, SECOND_AFTER],
);
export const NEAR_VERSIONS: Header<boolean>[] = conditions(
  [],
  ["", "<etag>, <etag>", DATE.toLowerCase()],
);

const ignored = (...texts: string[]): Header<undefined>[] =>
  texts.map((text) => header(text, undefined));
export const OTHER_RANGES = ignored(
  "bytes=0-1,4-5",
  "items=0-3",
  "bytes=5-2",
  "bytes=10-9",
  "bytes=99-20",
);

export const ODD_HEADERS = [
  ...[
    ...ignored("", "bytes=", "bytes=-", "bytes=3", "bytes=a-b", "bytes=1-2x", "bytes=1.5-3"),
    ...ignored("bytes=0x1-3", "bytes=--3", "bytes=1-2-3", "kilobytes=0-3", "0-3"),
  ].map((range) => ({ range })),
  ...conditions(['W/"a,b" , W/<etag>, "c"'], ['"a,*,b"', '"*"']).map((it) => ({
    "if-none-match": it,
  })),
  ...conditions([], ["2999-01-01", "9999", "yesterday", "Invalid Date", ""]).map((it) => ({
    "if-modified-since": it,
  })),
];

export const between = (a: number | bigint, b: number | bigint): Header<Wanted | undefined> =>
  header(`bytes=${a}-${b}`, b < a ? undefined : (i: number) => a <= i && i <= b);
export const onward = (a: number | bigint): Header<Wanted> => header(`bytes=${a}-`, (i) => i >= a);
export const suffix = (n: number | bigint): Header<Wanted> =>
  header(`bytes=-${n}`, (i, size) => size - i <= n);

const positions = fc.oneof(
  { withCrossShrink: true },
  { arbitrary: fc.nat(12), weight: 5 },
  { arbitrary: fc.constantFrom(100, 2 ** 32 + 1, 10n ** 20n), weight: 1 },
);
export const fileSizes = fc.constantFrom(10, 3, 1, 0, 11, 300);
export const ranges = fc.oneof(
  fc.tuple(positions, positions).map(([a, b]) => between(a, b)),
  positions.map(onward),
  positions.map(suffix),
);

export const exchanges: fc.Arbitrary<Exchange> = fc
  .record({
    fileSize: fileSizes,
    method: fc.constantFrom("GET", "HEAD", "GET"),
    "if-none-match": sometimes(fc.constantFrom(...TAG_LISTS)),
    "if-modified-since": sometimes(fc.constantFrom(...DATES)),
    "if-range": sometimes(fc.constantFrom(...VERSIONS)),
    range: fc.option(ranges, { nil: undefined }),
  })
  .map(
    (all) =>
      Object.fromEntries(
        Object.entries(all).filter(([, value]) => value !== undefined),
      ) as unknown as Exchange,
  );

function sometimes<Value>(values: fc.Arbitrary<Value>): fc.Arbitrary<Value | undefined> {
  return fc.option(values, { nil: undefined, freq: 2 });
}

/** Like Node's `Buffer`: its `slice` does not copy. */
export class NodeBuffer extends Uint8Array {
  override slice(start?: number, end?: number): this {
    return this.subarray(start, end) as this;
  }
}
