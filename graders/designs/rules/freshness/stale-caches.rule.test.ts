import { expect, test } from "vitest";
import { asksFor, fails } from "../../../fixtures/findings.ts";
import { CACHED_READ, gatesOf, judgeToy } from "../../../fixtures/toy-design.ts";

const rows = { fresh: { within: "minute", after: ["put"] } };
const STALE_IN_API = [fails("stale-cache", { box: "API", ageSeconds: 86_400 })];

test.each([
  ["API->>Redis: read rows", "", [asksFor("ttl")]],
  ["API->>Redis: read rows [ttl=60s]", "", []],
  [
    "API->>Redis: read rows [ttl=61s]",
    "",
    [fails("stale-cache", { box: "Redis", data: "rows", ageSeconds: 61, limitSeconds: 60 })],
  ],
  ["API->>Redis: read rows [ttl=cleared]", "", [fails("stale-cache")]],
  ["API->>Redis: read rows [ttl=cleared, rowsInRedisStep=unseen]", "", [fails("stale-cache")]],
  [
    "API->>Redis: read rows [ttl=cleared]",
    "API->>Redis: delete page",
    [asksFor("rowsInRedisStep", "ask-clearing-step")],
  ],
  [
    "API->>Redis: read rows [ttl=1d, rowsInRedisStep=put.delete-page]",
    "API->>Redis: delete page",
    [],
  ],
  [
    "API->>Redis: read rows [ttl=cleared, rowsInRedisStep=none]",
    "",
    [fails("stale-cache", { ttl: "cleared", ageSeconds: null })],
  ],
  ["API->>Redis: read rows [ttl=immutable]", "", [fails("stale-cache", { ttl: "immutable" })]],
  ["API->>Redis: read rows [ttl=1d]", "API->>Redis: delete rows", []],
  [
    "API->>API: read rows [ttl=1d]\nAPI->>Redis: read rows",
    "API->>Redis: delete rows",
    STALE_IN_API,
  ],
  ["API->>API: read rows [ttl=1d]", "API->>API: delete rows", STALE_IN_API],
  ["API->>API: read rows [ttl=1d]", "DB-)API: relay [route=all]\nAPI->>API: delete rows", []],
])("%j, cleared by %j", (read, clear, expected) => {
  const fill = read.includes("Redis") ? "API-)Redis: write rows" : "";
  const get = `${read}\nAPI->>DB: read rows\n${fill}`;
  expect(gatesOf({ rows, get, put: `API->>DB: write rows\n${clear}` })).toMatchObject(expected);
});

test.each([
  ["", [asksFor("ttl")]],
  ["ttl=1h", [fails("stale-cache", { derived: "pages", data: "rows", ageSeconds: 3_600 })]],
  ["ttl=30s", []],
])("a cached answer is as old as what it was made from: [%s]", (ttl, expected) => {
  const get = `API->>Redis: read pages [${ttl}]\nopt miss\nAPI->>DB: read rows\nAPI-)Redis: write pages\nend`;
  expect(gatesOf({ rows, get })).toMatchObject(expected);
});

test.each([
  ["", []],
  [", browser=61s", [fails("stale-client", { ageSeconds: 61, limitSeconds: 60 })]],
  [", browser=forever", [fails("stale-client", { ageSeconds: null })]],
  [", browser=60s", []],
])("a response that may be a minute old: [spread=dns%s]", (browser, expected) => {
  const get = `Client->>API: get [spread=dns${browser}]\n${CACHED_READ}`;
  expect(gatesOf({ getTask: { maxAge: "minute" }, get })).toMatchObject(expected);
});

test.each([
  ["30s", []],
  ["5m", [fails("stale-cache", { box: "API", ageSeconds: 300 })]],
])("a copy in a server's memory that is reloaded every %s", (period, expected) => {
  const job = `loop every ${period}\nAPI->>DB: read rows\nend`;
  expect(gatesOf({ rows, get: "API->>API: read rows", job })).toMatchObject(expected);
});

test.each([
  ["5m", "0s", []],
  ["2h", "0s", [fails("stale-client", { limitSeconds: 3_600 })]],
  ["5m", "5m", [fails("stale-client", { limitSeconds: 60 })]],
])("each of two calls has the limit of its own data: %s and %s", (first, second, expected) => {
  const getTask = { maxAge: "minute", ways: [{ "read rows": 1, "read clicks": 1 }] };
  const get = `Client->>API: [spread=dns, browser=${first}]\nAPI->>DB: read rows
    Client->>API: [browser=${second}]\nAPI->>DB: read clicks`;
  const put = "API->>DB: write rows + write clicks";
  const hourly = { fresh: { within: "hour", after: ["put"] } };
  expect(gatesOf({ rows: hourly, getTask, get, put })).toMatchObject(expected);
});

test.each([
  ["1d", "API->>Redis: delete rows", true],
  ["1m", "API->>Redis: delete rows", false],
  ["1d", "DB-)Worker: relay\nWorker->>Redis: delete rows", false],
])("a crash can leave a copy of %s behind %j: %s", (ttl, clear, isListed) => {
  const get = `API->>Redis: read rows [ttl=${ttl}]\nAPI->>DB: read rows`;
  const { notChecked } = judgeToy({ rows, get, put: `API->>DB: write rows\n${clear}` });
  expect(notChecked.some(({ rule }) => rule === "clearing-not-checked")).toBe(isListed);
});

test("a second read of a cache has the source of the first", () => {
  expect(gatesOf({ get: `${CACHED_READ}\nAPI->>Redis: read rows` })).toEqual([]);
});

test.each([
  ["1d", [{ params: { request: "put", box: "Redis", ageSeconds: 86_400, limitSeconds: 60 } }]],
  ["1m", []],
])("a copy of %s, while the request that changes its data is left out", (ttl, expected) => {
  const get = `API->>Redis: read rows [ttl=${ttl}]\nAPI->>DB: read rows`;
  const { notChecked } = judgeToy({ rows, get, put: "", task: { coreRequests: ["get"] } });
  const listed = notChecked.filter(({ rule }) => rule === "undrawn-clearing-not-checked");
  expect(listed).toMatchObject(expected);
});
