import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Evidence } from "../evidence.ts";
import { idsImmutable, propertiesIn } from "./ids-immutable.ts";

const BEFORE = `
defineSpec<typeof Stub>("x", ({ X }, check) => {
  check.property("keeps-order", { rule: [1, 2], points: 60, runs: 50 }, keys(), (key) => {});
  check
    .vector("adds", { rule: 3, points: 40 }, [1], () => {});
});
`;

test("reads IDs, points and rules from the source", () => {
  expect(propertiesIn(BEFORE)).toEqual([
    { id: "keeps-order", points: 60, rules: [1, 2] },
    { id: "adds", points: 40, rules: [3] },
  ]);
});

interface Now {
  readonly id: string;
  readonly points: number;
  readonly rules: readonly number[];
  readonly replaces?: string;
}

function find(now: readonly Now[], base: object = {}): string[] {
  const file = join(mkdtempSync(join(tmpdir(), "kata-ids-")), "x.spec.ts");
  writeFileSync(file, BEFORE);
  const evidence = {
    kata: { manifest: { specVersion: 2 }, paths: { spec: file } },
    declared: now,
    base: { spec: BEFORE, isStable: true, specVersion: 2, ...base },
  };
  return idsImmutable.find(evidence as unknown as Evidence).map(({ message }) => message);
}

const order: Now = { id: "keeps-order", points: 60, rules: [1, 2] };
const adds: Now = { id: "adds", points: 40, rules: [3] };

test.each([
  ["nothing changed", [order, adds], []],
  ["an ID is removed", [order], ["the stable property adds is gone"]],
  ["a new ID replaces it", [order, { ...adds, id: "sums", replaces: "adds" }], []],
  ["points changed", [order, { ...adds, points: 30 }], ["adds gave 40 points and now gives 30"]],
  ["rules changed", [{ ...order, rules: [1] }, adds], ["keeps-order judged rule 1, 2 and now 1"]],
])("%s", (_, now, messages) => {
  expect(find(now)).toEqual(messages);
});

test("points may go to a new property, but only with a new spec version", () => {
  const grown = [order, { ...adds, points: 30 }, { id: "subtracts", points: 10, rules: [4] }];
  expect(find(grown, { specVersion: 1 })).toEqual([]);
  expect(find(grown)).toEqual(["adds gave 40 points and now gives 30"]);
  expect(find(grown.with(0, { ...order, points: 65 }), { specVersion: 1 })).toHaveLength(1);
});

test("a draft may change freely", () => {
  expect(find([], { isStable: false })).toEqual([]);
});

test("computed points are compared with the recorded verdicts, and their ID even without those", () => {
  const spec = BEFORE.replace("points: 40", "points: 100 - 60");
  const verdicts = { properties: { "keeps-order": order, adds } };
  expect(find([order, { ...adds, points: 30 }], { spec, verdicts })).toEqual([
    "adds gave 40 points and now gives 30",
  ]);
  expect(find([order, adds], { spec })).toEqual([]);
  expect(find([order], { spec })).toEqual(["the stable property adds is gone"]);
});
