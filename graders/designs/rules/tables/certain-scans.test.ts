import { expect, test } from "vitest";
import { blockingFindings } from "../../../fixtures/blocking-findings.ts";

const INDEX = ", index (status, endsAt)";
const POLL = "Closer->>Auction DB: read auctions";

test.for<[string, [string, string][], string[]]>([
  ["no index", [[INDEX, ""]], ["range-read-scans"]],
  ["an index by seller", [[INDEX, ", index (sellerID, endsAt)"]], ["range-read-scans"]],
  [
    "an index under another name",
    [
      [INDEX, ", index (end)"],
      ["title, endsAt", "title, end"],
    ],
    [],
  ],
  [
    "a sorted set",
    [
      [INDEX, ""],
      ["write auctions\n", "write auctions\nAPI->>Auction cache: write endings\n"],
      [POLL, `Closer->>Auction cache: read endings\n${POLL}`],
    ],
    [],
  ],
])("a poll for due rows with %s", ([, edits, rules]) => {
  expect(blockingFindings("online-auction", edits)).toEqual(rules);
});

test.for([
  ["Cars", ["range-read-scans"]],
  ["Redis", []],
] as const)("positions without a cell, in a cache called %s", ([box, rules]) => {
  const findings = blockingFindings("uber", [
    ["cell index, ", ""],
    ["| Geo index ", `| ${box} | cache | | | | cell |\n| Geo index `],
    ["Geo index: write positions", `${box}: write positions`],
    ...Array.from({ length: 4 }, (): [string, string] => [
      "Geo index: read positions",
      `${box}: read positions`,
    ]),
  ]);
  expect(findings).toEqual(rules);
});
