import { expect, test } from "vitest";
import { toyRoute } from "../../../fixtures/toy-design.ts";
import { expiredData } from "./early-expiries.ts";

test.for([
  ["1d", []],
  ["2h", ["claim-expires-early"]],
] as const)("rows that are needed for a day, and archived for %s, get %j", ([ttl, rules]) => {
  const task = { dataFlow: { retention: [{ data: "rows", for: "day", why: "rows are lost" }] } };
  const put = `API->>DB: write rows [ttl=1h]\nAPI->>DB: write archive [ttl=${ttl}]`;
  const toy = { task, put, names: "data: archive holds other" };
  expect(expiredData(...toyRoute(toy, "put")).map(({ rule }) => rule)).toEqual(rules);
});
