import { expect, test } from "vitest";
import { type WriteCase, writeFindings } from "../../../fixtures/write-findings.ts";

const ACCEPT = "write assignments [guard=state] + write trips []";
const BID = "write auctions [guard=state] + write bids";
const APART: [string, string] = [
  ACCEPT,
  "write assignments [guard=state]\nTrip service->>Trips DB: write trips [guard=state, commit=separate]",
];
const SURGE = "Map service->>Geo index: write surge\n  end\n```";
const REPAIR =
  "```mermaid\nsequenceDiagram\nloop every 5s\nMatcher->>Trips DB: read assignments + read trips\nMatcher->>Trips DB: write assignments [guard=state]\nend\n```";

test.for<WriteCase>([
  ["driver and ride commit apart", "uber", [APART], ["split-commit"]],
  [
    "a job for pending rides misses an accepted ride",
    "uber",
    [
      [
        ACCEPT,
        "write trips [guard=state]\nTrip service->>Trips DB: write assignments [guard=state, commit=separate]",
      ],
    ],
    ["split-commit, no run"],
  ],
  [
    "a TTL undoes no price",
    "online-auction",
    [
      [
        `${BID} [`,
        "write auctions [guard=state, ttl=30d]\nAPI->>Auction DB: write bids [commit=separate, ",
      ],
    ],
    ["split-commit"],
  ],
  ["the design does not say", "uber", [APART, [", commit=separate", ""]], ["ask-attribute?"]],
  ["a job compares the two", "uber", [APART, [SURGE, `${SURGE}\n\n### Repair\n\n${REPAIR}`]], []],
  [
    "a retry fails the condition",
    "online-auction",
    [[`${BID} [`, "write auctions [guard=state]\nAPI->>Auction DB: write bids [commit=separate, "]],
    ["split-commit"],
  ],
  [
    "the bid is recorded first",
    "online-auction",
    [
      [
        `${BID} [key=caller]`,
        "write bids [key=caller]\nAPI->>Auction DB: write auctions [guard=state, commit=separate]",
      ],
    ],
    [],
  ],
  [
    "a change stream records the bid",
    "online-auction",
    [
      [
        BID,
        "write auctions [guard=state]\nAuction DB-)Sales queue: relay\nSales queue-)Biller: deliver [ack=after]\nBiller->>Auction DB: write bids",
      ],
    ],
    [],
  ],
])("%s", ([, slug, edits, expected]) => {
  expect(writeFindings(slug, edits)).toEqual(expected);
});
