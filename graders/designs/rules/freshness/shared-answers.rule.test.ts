import { expect, test } from "vitest";
import { asksFor, fails } from "../../../fixtures/findings.ts";
import { CACHED_READ, gatesOf, type ToyCase } from "../../../fixtures/toy-design.ts";

const getTask = { private: { data: ["rows"] } };
const viaCdn = (step: string) =>
  `Client->>CDN: ${step}\nopt miss\nCDN->>API: get\nAPI->>DB: read rows\nend`;
const ASKED = [asksFor("sharedBy", "ask-shared-by")];
const LEAKED = [fails("leaked-answer", { box: "CDN", data: "rows" })];

test.each<ToyCase>([
  ["in a CDN", { get: viaCdn("read rows") }, ASKED],
  ["in a CDN, under the author's own name", { get: viaCdn("read pages") }, ASKED],
  ["shared by all", { get: viaCdn("read rows [sharedBy=all]") }, LEAKED],
  ["shared by a region", { get: viaCdn("read rows [sharedBy=region]") }, LEAKED],
  ["kept for each caller", { get: viaCdn("read rows [sharedBy=caller]") }, []],
  ["behind a signed link", { get: viaCdn("read rows [sharedBy=link]") }, []],
  ["that the CDN does not keep", { get: viaCdn("read rows [ttl=0s]") }, []],
  ["made from a row that a service caches", { get: CACHED_READ }, []],
  ["cached in place of work", { get: CACHED_READ, rows: { replaces: ["work resize"] } }, ASKED],
])("a private answer %s", (_, toy, expected) => {
  expect(gatesOf({ getTask, ...toy })).toMatchObject(expected);
});

test("a public answer may be shared", () => {
  expect(gatesOf({ get: viaCdn("read rows [sharedBy=all]") })).toEqual([]);
});
