import { verbatim } from "kata/harness";
import type * as Stub from "../../../katas/probabilistic/counting-bloom-filter/stub.ts";
import { numbered, type Setup } from "./inputs.ts";

/** Each step answers with the remaining keys that are not found. Only a remaining key is removed. */
export function watched(
  filter: Pick<Stub.CountingBloomFilter, "add" | "remove" | "has">,
  { keysAddedFirst = 0 }: Setup,
): object {
  const counts = new Map(numbered(0, keysAddedFirst).map((key) => [key, 1]));
  for (const key of counts.keys()) filter.add(key);
  const notFound = (): string[] =>
    [...counts.keys()].filter((key) => counts.get(key)! > 0 && !filter.has(key));
  const add = (key: string, times = 1): object => {
    counts.set(key, (counts.get(key) ?? 0) + times);
    for (let i = 0; i < times; i += 1) filter.add(key);
    return { notFound: notFound() };
  };
  const remove = (key: string): object => {
    if (!counts.get(key)) return verbatim("(skipped)");
    counts.set(key, counts.get(key)! - 1);
    return { returned: filter.remove(key), notFound: notFound() };
  };
  return { add, addTimes: add, remove };
}
