import { expect, test } from "vitest";
import { identifyBoxes } from "./box-ids.ts";

const services = (...names: string[]) => names.map((name) => ({ name, kind: "service" as const }));
const BEFORE = services("A", "B", "C");
const IDS = identifyBoxes(BEFORE);

test("boxes keep their IDs when they are reordered or renamed, also two at once", () => {
  expect(identifyBoxes(services("C", "A", "B"), BEFORE, IDS)).toBe(IDS);
  const renamed = identifyBoxes(services("X", "B", "Y"), BEFORE, IDS);
  expect([...renamed.values()]).toEqual([...IDS.values()]);
});

test("a box is new if it is of another kind, or if it is unclear which one it replaces", () => {
  const cache = identifyBoxes([...services("A", "B"), { name: "X", kind: "cache" }], BEFORE, IDS);
  const unclear = identifyBoxes(services("A", "X"), BEFORE, IDS);
  expect(new Set([...IDS.values(), cache.get("X"), unclear.get("X")]).size).toBe(5);
});
