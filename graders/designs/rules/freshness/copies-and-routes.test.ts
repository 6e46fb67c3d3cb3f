import { expect, test } from "vitest";
import { outcomeOf } from "../../../fixtures/toy-design.ts";

const HOLDS = /^holds$/;
const asks = (attribute: string) => new RegExp(`^asks ${attribute}$`);
const WRITE = "API->>DB: write rows";
const fillOf = (read: string) => (read.includes("Redis") ? "\nAPI-)Redis: write rows" : "");
const INDEX = "Kafka-)Worker: deliver [ack=after]\nWorker->>Search: write index";

test.each([
  ["", asks("route")],
  [
    "DB-)Worker: relay\nWorker->>LB: [route=any]\nLB->>API: forward",
    /goes to an arbitrary machine/,
  ],
  ["DB-)Worker: relay\nWorker-)API: [route=by:messageID]", asks("route")],
  ["API->>API: [route=registry]", /reads no such record/],
  ["API->>Redis: read sessions\nAPI->>API: [route=registry]", HOLDS],
  ["API-)Bus: send\nBus-)API: deliver [route=subscription]", HOLDS],
  [
    "API-)Bus: send\nBus-)API: deliver [route=all]",
    /API, so each machine gets 15 K messages a second/,
  ],
])("misrouted delivery: %j", (steps, outcome) => {
  const getTask = {
    ways: [{ hold: 1 }],
    devices: { count: 9, wokenBy: "put", maxDelay: "second" },
  };
  const get = "Client->>API: hold\nAPI->>Redis: write sessions";
  const put = `${WRITE}\n${steps}\nAPI-)Phone: push`;
  const box = "DB | sql | | 3 | 3";
  const putTask = { rate: "15000 / second" };
  expect(outcomeOf({ putTask, getTask, box, get, put })).toMatch(outcome);
});

test.each([
  ["API->>Redis: read rows", "", asks("ttl")],
  ["API->>Redis: read rows [ttl=60s]", "", HOLDS],
  ["API->>Redis: read rows [ttl=61s]", "", /serving outdated `rows`/],
  ["API->>Redis: read rows [ttl=cleared]", "", /no step clears/],
  ["API->>Redis: read rows [ttl=immutable]", "", /the old key/],
  ["API->>Redis: read rows [ttl=1d]", "API->>Redis: delete rows", HOLDS],
  [
    "API->>API: read rows [ttl=1d]\nAPI->>Redis: read rows",
    "API->>Redis: delete rows",
    /, API keeps serving outdated/,
  ],
  ["API->>API: read rows [ttl=1d]", "API->>API: delete rows", /, API keeps serving outdated/],
  ["API->>API: read rows [ttl=1d]", "DB-)API: relay [route=all]\nAPI->>API: delete rows", HOLDS],
])("endless copy: %j, cleared by %j", (read, clear, outcome) => {
  const rows = { fresh: { within: "minute", after: ["put"] } };
  expect(
    outcomeOf({
      rows,
      get: `${read}\nAPI->>DB: read rows${fillOf(read)}`,
      put: `${WRITE}\n${clear}`,
    }),
  ).toMatch(outcome);
});

test.each([
  ["Kafka | queue | | | | time", /Kafka is partitioned by time/],
  ["Worker | worker | 9 | | | time", /Worker is partitioned by time/],
  ["Kafka | queue | | | | the minute", /Which of the task's partition keys/],
  ["DB | sql | | 4 | 3 | time", /gets 100% of the traffic/],
  ["DB | sql | | 4 | 3 | createdAt", /Which of the task's partition keys/],
  ["DB | sql | | 4 | 3 | rows by user_id [not by time]", HOLDS],
])("time-ordered key: %s", (box, outcome) => {
  expect(
    outcomeOf({
      box,
      rows: { shardKeys: { userID: {} } },
      put: `${WRITE}\nDB-)Kafka: relay\n${INDEX}`,
    }),
  ).toMatch(outcome);
});

test.each([
  [
    "API->>Redis: read rows\nopt miss\nAPI->>DB: read rows\nAPI-)Kafka: send\nend",
    /only when Redis does not have/,
  ],
  [
    "API->>Redis: read rows\nopt miss\nAPI->>DB: read rows\nAPI-)Redis: write rows\nend\nAPI-)Kafka: send",
    HOLDS,
  ],
  [
    "Client->>CDN: read rows\nCDN->>API: get\nAPI->>DB: read rows\nAPI-)Kafka: send",
    /only when CDN does not have/,
  ],
  ["Client->>CDN: read rows\nCDN->>API: get\nAPI->>DB: read rows\nCDN-)Kafka: send", HOLDS],
])("miss-only work: %j", (steps, outcome) => {
  const getTask = { ways: [{ "read rows": 1, "write clicks": 1 }] };
  expect(
    outcomeOf({ getTask, get: `${steps}\nKafka-)Worker: deliver\nWorker->>DB: write clicks` }),
  ).toMatch(outcome);
});

test.each([
  ["", asks("ttl")],
  ["ttl=1h", /`pages` built from outdated `rows`/],
  ["ttl=30s", HOLDS],
])("a cached answer is as old as what it was made from: [%s]", (ttl, outcome) => {
  const get = `API->>Redis: read pages [${ttl}]\nopt miss\nAPI->>DB: read rows\nAPI-)Redis: write pages\nend`;
  expect(outcomeOf({ rows: { fresh: { within: "minute", after: ["put"] } }, get })).toMatch(
    outcome,
  );
});

test.each([
  ["adID", /busiest partition gets 12 K messages/],
  ["userID", HOLDS],
])("hot partition: a queue by %s", (key, outcome) => {
  const rows = { shardKeys: { userID: {}, adID: { hotShare: 0.8 } } };
  const put = "API->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nWorker->>DB: write rows";
  expect(
    outcomeOf({
      rows,
      put,
      putTask: { rate: "15000 / second" },
      box: `Kafka | queue | | | | ${key}\nDB | sql | | 2 | 3 | userID`,
    }),
  ).toMatch(outcome);
});

test.each([
  ["5m", /only every 5 min/],
  ["30s", HOLDS],
])("late source: written every %s", (period, outcome) => {
  const put = `API->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nloop every ${period}\nWorker->>DB: write rows\nend`;
  expect(outcomeOf({ rows: { fresh: { within: "minute", after: ["put"] } }, put })).toMatch(
    outcome,
  );
});

test("a timer does not make up for a buffer that only misses fill", () => {
  const get =
    "API->>Redis: read rows\nopt miss\nAPI->>DB: read rows\nAPI->>API: write clicks\nend\nloop every 5s\nAPI->>DB: write clicks\nend";
  expect(outcomeOf({ get, getTask: { ways: [{ "write clicks": 1 }] } })).toMatch(
    /only when Redis does not have/,
  );
});
