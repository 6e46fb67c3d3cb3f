import { expect, test } from "vitest";
import { loadKataAt } from "../../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import type { Evidence } from "../evidence.ts";
import { polish } from "./polish.ts";

const kata = loadKataAt(PACKAGE_ROOT, { chapter: "caching", slug: "lru-cache" });

function messages({ points = 14, isMarked = true, copiesIn = "bad-input", outcome = "held" }) {
  const run = { records: [{ id: "matches-model", outcome }], end: { kind: "complete" } };
  const evidence = {
    kata: { ...kata, wrongs: [{ name: "wrong/no-copies", killedBy: [copiesIn], place: {} }] },
    declared: [
      { id: "matches-model", points: 100 - points },
      { id: "bad-input", points, polish: isMarked },
    ],
    unpolished: new Map([["skips-validation", run]]),
  };
  return polish.find(evidence as unknown as Evidence).map(({ message }) => message);
}

test.each([
  [{}, []],
  [{ points: 15 }, ["polish is worth 10.5 points of a grade, at most 10"]],
  [{ copiesIn: "matches-model" }, ["wrong/no-copies names matches-model, which is not polish"]],
  [{ outcome: "violated" }, ["the reference without its validation fails matches-model"]],
  [{ outcome: "too-slow" }, []],
  [{ points: 50, isMarked: false, copiesIn: "matches-model" }, []],
])("%j finds %j", (spec, expected) => {
  expect(messages(spec)).toEqual(expected);
});
