import { expect, test } from "vitest";
import { blockingFindings } from "../../../fixtures/blocking-findings.ts";

const PUSH = "Stream servers-)Watcher: push [] the latest price";
const TIMED = `loop every 1s\n    ${PUSH}\n  end`;
const BID = "API->>Auction DB: write auctions [guard=state]";
const LOCKED =
  "API->>Auction DB: read auctions [guard=lock]\nAPI->>Auction DB: write auctions [guard=lock]";
const LEASE = "API->>Auction cache: write locks [guard=lock, ttl=5s]";

test.for<[string, string, string, string[]]>([
  ["pushes ten times a second", "every 1s", "every 100ms", []],
  ["tells one bidder at once", TIMED, `Stream servers-)Bidder: push\n${TIMED}`, []],
  ["locks the row for every bid", BID, LOCKED, ["hot-key-writes"]],
  ["refuses low bids before the lock", BID, `API->>Auction DB: read auctions\n${LOCKED}`, []],
  [
    "trusts a lock in a cache",
    BID,
    `${LEASE}\nAPI->>Auction DB: write auctions [guard=lock]`,
    ["guard-bypassed", "scenario-not-handled"],
  ],
  ["backs that lock with a condition", BID, `${LEASE}\n${BID}`, []],
])("a hot auction that %s", ([, from, to, rules]) => {
  expect(blockingFindings("online-auction", [[from, to]])).toEqual(rules);
});

test("pushing every price overloads the servers", () => {
  const edits: [string, string][] = [
    [TIMED, PUSH],
    ["Stream servers | service  |", "Stream servers | service | 84"],
  ];
  expect(blockingFindings("online-auction", edits)).toEqual(["too-many-pushes"]);
});

test("of two pushes to watchers, only the less frequent is taken to reach them all", () => {
  const edits: [string, string][] = [
    [TIMED, `${PUSH}\n${TIMED}`],
    ["Stream servers | service  |", "Stream servers | service | 84"],
  ];
  expect(blockingFindings("online-auction", edits)).toEqual([]);
});

test("a timer also limits a push that is drawn with the connection", () => {
  const findings = blockingFindings("online-auction", [
    [TIMED, ""],
    [
      "Auction DB-)Bus: relay [] the new price, to the auction's topic",
      "Auction DB-)Closer: relay\nloop every 1s\nCloser->>Bus: send\nend",
    ],
    ["Stream servers: hold", `Stream servers: hold\n${PUSH}`],
  ]);
  expect(findings).toEqual([]);
});
