import fc from "fast-check";
import { expect, test } from "vitest";
import { judge, meta } from "../../fixtures/judge-property.ts";
import { equal } from "../violation.ts";
import { neighbors, withNeighbors } from "./neighbors.ts";

test("neighbors has each kind of edit, and never the text itself", () => {
  const all = neighbors("ab.1");
  const edits = ["AB.1", "aB.1", "a.1", "ab..1", " ab.1", "ab .1", "ab.1\n", "ab.-1", "abΣ.1", " "];
  expect(all).toEqual(expect.arrayContaining(edits));
  expect(all).not.toContain("ab.1");
  expect(new Set(all).size).toBe(all.length);
});

test("no edit splits a surrogate pair, and a long text has few neighbors", () => {
  expect(neighbors("a😀b").filter((text) => /\p{Surrogate}/u.test(text))).toEqual([]);
  expect(neighbors("a.".repeat(5_000)).length).toBeLessThan(700);
});

const words = fc.constantFrom("Road", "HOME");
const byLetter = (word: string) => Array.from(word, (letter) => letter.toLowerCase()).join("");
const lowercases = (generator: fc.Arbitrary<string>, runs: number) =>
  judge((check) =>
    check.property("p", { ...meta, runs }, generator, (word) =>
      equal(byLetter(word), word.toLowerCase(), "lower case"),
    ),
  );

test("neighbors of listed and of generated inputs show that letters are lowercased one by one", async () => {
  expect((await lowercases(words, 600)).outcome).toBe("held");
  expect(await lowercases(withNeighbors(words, { listed: ["ab"] }), 1)).toMatchObject({
    failure: { input: '"abΣ"' },
  });
  expect((await lowercases(withNeighbors(words), 600)).outcome).toBe("violated");
});

test("only the named fields of an object are edited", async () => {
  const seen = { paths: new Set<string>(), methods: new Set<string>() };
  const request = { method: "GET", path: "/a" };
  const requests = withNeighbors(fc.constant(request), { listed: [request], fields: ["path"] });
  await judge((check) =>
    check.property("p", meta, requests, ({ method, path }) => {
      seen.methods.add(method);
      seen.paths.add(path);
    }),
  );
  expect(seen).toEqual({ methods: new Set(["GET"]), paths: new Set(["/a", ...neighbors("/a")]) });
});
