import { expect, test } from "vitest";
import { parseDiagram } from "./parse-diagram.ts";
import { RoleGraph } from "./role-path.ts";

const graphOf = (text: string) => new RoleGraph(parseDiagram(`flowchart LR\n${text}`));

test.each([
  ["X[Order / Auth services] --> G[API gateway] --> S[Notification service]", "client"],
  ["X[Crawler] --> S[Ingest service]", "client"],
  ["X[Advertiser]", "client"],
  ["C[Client] --> LB[LB] --> S[API]\nX[Billing service] --> S", "service"],
  ["X[(Job DB)]", "db"],
  ["X[(Postgres HA: opt-ins, jobs)]", "db"],
  ["X[Cleanup job]", "worker"],
  ["X[CloudFront]", "cdn"],
  ["X[ClickHouse]", "db"],
  ["X[SendGrid]", "external"],
  ["X[Search frontend x20]", "service"],
  ["X[Index shards x200]", "search"],
  ["X[URL Frontier]", "queue"],
])("in %j, X is a %s", (text, role) => {
  expect(graphOf(text).roleOf("X")).toBe(role);
});

test("work flows from a table to a box that polls it, but not to one that only reads it", () => {
  expect(graphOf("S[Scheduler] -->|poll next minute| D[(DB)]").next("D")).toEqual(["S"]);
  expect(graphOf("S[Scheduler] -->|read| D[(DB)]").next("D")).toEqual([]);
});
