import { expect, test } from "vitest";
import { AdmissionPolicy, greedyFill, planFill, type Title } from "./stub.ts";

const title = (id: string, sizeGb: number, hits: number): Title => ({ id, sizeGb, hits });

test("admits a key once it is more popular than the victim", () => {
  const policy = new AdmissionPolicy(100);
  policy.record("lamp");
  policy.record("desk");
  expect(policy.admits("desk", "lamp")).toBe(false);
  policy.record("desk");
  expect(policy.admits("desk", "lamp")).toBe(true);
});

test("lets an old favorite fade", () => {
  const policy = new AdmissionPolicy(100);
  for (let i = 0; i < 20_000; i += 1) policy.record("old");
  for (let i = 0; i < 5_000; i += 1) policy.record("new");
  expect(policy.admits("new", "old")).toBe(true);
});

test("prefers several small titles to the most popular one", () => {
  const clips = ["a", "b", "c"].map((id) => title(id, 1, 9));
  expect(greedyFill([title("film", 3, 10), ...clips], 3)).not.toContain("film");
});

test("does not let a clip block a much better film", () => {
  expect(greedyFill([title("clip", 1, 2), title("film", 100, 100)], 100)).toEqual(["film"]);
});

test("finds the best plan", () => {
  const titles = [title("a", 10, 60), title("b", 20, 100), title("c", 30, 120)];
  expect(planFill(titles, 50).toSorted()).toEqual(["b", "c"]);
});
