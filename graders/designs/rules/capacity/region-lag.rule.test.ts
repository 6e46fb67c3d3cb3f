import { expect, test } from "vitest";
import { asksFor, fails, findingsIn } from "../../../fixtures/findings.ts";
import { judged } from "../../../fixtures/regional-design.ts";
import { judgeToy } from "../../../fixtures/toy-design.ts";

const promises = { readsLatest: { get: ["rows"] } };
const CONFLICT = fails("regions-conflict", { request: "put", box: "DB", data: "rows" });
const STALE = fails("stale-regional-read", { request: "get", box: "DB", data: "rows" });

test.each([
  ["nearest", "nearest", [CONFLICT, STALE]],
  ["quorum", "nearest", [STALE]],
  ["leader", "quorum", [STALE]],
  ["leader", "home", [STALE]],
  ["leader", "leader", []],
  ["quorum", "quorum", []],
  ["home-quorum", "home", []],
])("a write with copy=%s, and a read with copy=%s", (write, read, expected) => {
  expect(findingsIn(judged({ write, read }, promises), "regionLag")).toMatchObject(expected);
});

test("a read may lag unless the task says that it must see the latest write", () => {
  expect(findingsIn(judged({ write: "quorum", read: "nearest" }), "regionLag")).toEqual([]);
});

test("a store in one region cannot lag", () => {
  expect(findingsIn(judged({ db: "1" }, promises), "regionLag")).toEqual([]);
});

test("a contested write is asked which replicas it waits for", () => {
  const verdict = judgeToy({
    task: { regions: { count: 3, roundTrip: "100 * ms" } },
    putTask: { contested: ["rows"] },
    box: "DB | sql | | 1 | 3 | | all",
  });
  expect(findingsIn(verdict, "regionLag")).toMatchObject([asksFor("copy")]);
});
