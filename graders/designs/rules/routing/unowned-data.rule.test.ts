import { expect, test } from "vitest";
import { asksFor, fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const shared = { why: "each counts for itself", by: ["userID"] };
const KEEP = "API->>API: write rows";
const routed = (route: string) => `Client->>API: put [route=${route}]\n${KEEP}`;
const UNOWNED = [fails("data-without-owner", { box: "API", data: "rows", reason: shared.why })];

test.each<ToyCase>([
  ["no route is stated", { put: KEEP }, [asksFor("route", "ask-owner")]],
  ["any machine gets the request", { put: routed("any") }, UNOWNED],
  ["another key picks the machine", { put: routed("by:other") }, UNOWNED],
  ["the row's key picks the machine", { put: routed("by:userID") }, []],
  [
    "the service is partitioned by that key",
    { put: KEEP, box: "API | service | 9 | | | userID" },
    [],
  ],
  ["there is only one machine", { put: routed("any"), box: "API | service | 1" }, []],
  ["a store has the rows too", { put: `${routed("any")}\nAPI->>DB: write rows` }, []],
])("rows in a server's memory: %s", (_, toy, expected) => {
  const rows = { loss: "harmless", shared, shardKeys: { userID: {} } };
  const verdict = judgeToy({ rows, get: "API->>API: read rows", ...toy });
  expect(findingsIn(verdict, "request.put")).toMatchObject(expected);
});
