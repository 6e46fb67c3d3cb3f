import { expect, test } from "vitest";
import { SIMILAR_NAMES } from "../../fixtures/similar-names.ts";
import { distinctNames } from "../distinct-names.ts";
import { findWords, lettersOf } from "./names.ts";

test.for(SIMILAR_NAMES)("a file named after %s is not %s's", ([one, other]) => {
  expect(lettersOf(one)).not.toBe(lettersOf(other));
  expect(findWords(other, `${one}_12`).found).toEqual([]);
  expect(findWords(other, `${other}_12`).missing).toEqual([]);
});

test.for([
  ["Nguyễn José", "nguyenjose"],
  ["Алёна", "алена"],
  ["مُحَمَّد", "محمد"],
] as const)("%s is found without accents", ([person, fileName]) => {
  expect(findWords(person, fileName).missing).toEqual([]);
});

test("names that a file system takes for one are numbered", () => {
  const decomposed = "José".normalize("NFD");
  const names = ["José", decomposed, "JOSÉ", "Jose"].map(distinctNames());
  expect(names).toEqual(["José", `${decomposed} (2)`, "JOSÉ (3)", "Jose"]);
});
