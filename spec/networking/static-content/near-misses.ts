/** Text that is one edit away from a valid request, without what the statement leaves to the candidate. */
import { neighbors } from "kata/harness";
import {
  between,
  conditions,
  DATE,
  type Exchange,
  header,
  onward,
  PLAIN,
  suffix,
} from "./inputs.ts";

/** A server may trim a header's value, as an HTTP parser does. */
const isTrimmed = (text: string): boolean => text !== "" && text === text.trim();

const NEAR_PATHS = neighbors("/a").filter((path) => path.trim() !== "");
const NEAR_METHODS = ["GET", "HEAD"].flatMap(neighbors).filter(isTrimmed);

/** None is an HTTP date. A year of five digits is left to the candidate. */
const NEAR_DATES = conditions(
  [],
  neighbors(DATE).filter((text) => isTrimmed(text) && !/\d{5}/.test(text)),
);

const NEAR_TAGS = conditions(
  [],
  neighbors("<etag>").filter((text) => isTrimmed(text) && text.includes("<etag>")),
);

/** Spaces and capitals are left to the candidate. */
const NEAR_RANGES = ["bytes=2-5", "bytes=2-", "bytes=-5"]
  .flatMap(neighbors)
  .filter((text) => !/[\s\p{Lu}]/u.test(text))
  .map((text) => header(text, rangeIn(text)?.means));

export const NEAR_ROUTES = [
  ...NEAR_PATHS.map((path) => ({ method: "GET", path, status: 404 })),
  ...NEAR_METHODS.map((method) => ({ method, path: "/a", status: 405 })),
];

export const NEAR_HEADERS = [
  ...NEAR_RANGES.map((range) => ({ ...PLAIN, range })),
  ...NEAR_DATES.map((date) => ({ ...PLAIN, "if-modified-since": date })),
];

export const NEAR_IF_RANGES = [...NEAR_DATES, ...NEAR_TAGS].map((version) => ({
  ...PLAIN,
  "if-range": version,
  range: onward(5),
}));

function rangeIn(text: string): Exchange["range"] {
  const [, a, b] = /^bytes=(\d*)-(\d*)$/.exec(text) ?? [];
  if (a && b) return between(Number(a), Number(b));
  if (a) return onward(Number(a));
  return b ? suffix(Number(b)) : undefined;
}
