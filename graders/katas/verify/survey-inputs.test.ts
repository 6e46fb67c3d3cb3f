import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../fixtures/folder-with.ts";
import { Surveyor } from "../../harness/surveyor.ts";
import { narrowPools } from "./checks/narrow-pools.ts";
import { optionsMeet } from "./checks/options-meet.ts";
import { sizesReached } from "./checks/sizes-reached.ts";
import type { Evidence, EvidenceCheck } from "./evidence.ts";

const STUB = `export interface Options { readonly mode: "a" | "b"; ttlMs?: number; sliding: boolean }
export class Store {
  constructor(options: Options) {}
  put(tags: Map<string, number>, key: string): void {}
}`;

function findings(check: EvidenceCheck, options: object[], keys: string[], rule = "") {
  const dir = folderWith({ "stub.ts": STUB, "README.md": `## Contract\n\n1. ${rule}\n` });
  const surveyor = new Surveyor();
  const { Store } = surveyor.watch({
    Store: class {
      put() {}
    },
  });
  for (const each of options) {
    const store = Reflect.construct(Store, [each]);
    for (const key of keys) store.put(new Map(), key);
  }
  const paths = { stub: join(dir, "stub.ts"), statement: join(dir, "README.md") };
  const evidence = { kata: { paths }, surveys: [{ ...surveyor.take(), rules: [1] }] };
  return check.find(evidence as unknown as Evidence).map(({ message }) => message);
}

test("a few constants are a finding where the stub takes any number or string", () => {
  const options = [10, 20, 7, 1, 99].map((ttlMs) => ({ mode: "a", ttlMs }));
  expect(findings(narrowPools, options.slice(0, 2), ["x", "y"])).toEqual([
    "outside of polish, ttlMs is only ever 10, 20",
    'outside of polish, key is only ever "x", "y"',
  ]);
  expect(findings(narrowPools, options, ["x", "y", "", "X"])).toEqual([]);
});

test("two options must be on together", () => {
  const apart = [{ ttlMs: 1, sliding: false }, { sliding: true }];
  expect(findings(optionsMeet, apart, [])).toEqual([
    "outside of polish, ttlMs and sliding are never on together",
  ]);
  expect(findings(optionsMeet, [...apart, { ttlMs: 0, sliding: true }], [])).toEqual([]);
});

test.each([
  [
    "It holds up to 500 keys.",
    499,
    ['rule 1 says "up to 500 keys", but the largest size that is judged is 499'],
  ],
  ["It holds up to 500 keys.", 500, []],
  [
    "It holds any number of keys.",
    1_024,
    ['rule 1 says "any number of", but the largest size that is judged is 1,024'],
  ],
  ["It holds any number of keys.", 1_100, []],
  ["It holds any number of keys. Tested with up to 200 keys.", 200, []],
  ["A put takes O(1), however many keys there are.", 3, []],
  ["Any node may crash ([S6, S7](../../RULES.md)).", 3, []],
])("%s Two stores get %i keys each", (rule, count, expected) => {
  expect(findings(sizesReached, [{}, {}], Array(count).fill("x"), rule)).toEqual(expected);
});
