import { expect, test } from "vitest";
import { type WriteCase, writeFindings } from "../../../fixtures/write-findings.ts";

const ACCEPT = "write assignments [guard=state] + write trips []";
const BID = "write auctions [guard=state] + write bids";
const CHECKED = "write trips [guard=state] + write assignments [guard=check]";
const LOCK = "Auction cache: write locks [guard=lock, ttl=5s]";
const LOCKED_BID: [string, string] = [
  `Auction DB: ${BID}`,
  `${LOCK}\nAPI->>Auction DB: write auctions + write bids`,
];
const CLOSE = "Closer->>Auction DB: write auctions";

test.for<WriteCase>([
  ["a second row is only checked", "uber", [[ACCEPT, CHECKED]], ["lost-update"]],
  [
    "a unique key spans both rows",
    "uber",
    [
      [
        ACCEPT,
        "write trips [guard=unique]\nTrip service->>Trips DB: write assignments [guard=none]",
      ],
      ["driverID index", "driverID unique"],
    ],
    [],
  ],
  [
    "a second row only joins the transaction",
    "uber",
    [[ACCEPT, CHECKED.replace("check", "transaction")]],
    [],
  ],
  [
    "a transaction relies on its read",
    "uber",
    [[ACCEPT, `read assignments + ${CHECKED.replace("check", "transaction")}`]],
    ["lost-update"],
  ],
  ["both rows have a condition", "uber", [[ACCEPT, CHECKED.replace("check", "state")]], []],
  [
    "a lock covers both rows",
    "uber",
    [[ACCEPT, `read assignments [guard=lock]\nTrip service->>Trips DB: ${CHECKED}`]],
    [],
  ],
  [
    "a transaction spans two lines",
    "uber",
    [
      [
        ACCEPT,
        "write assignments [guard=state]\nTrip service->>Trips DB: write trips [commit=together]",
      ],
    ],
    [],
  ],
  [
    "a cache gets a copy",
    "uber",
    [[ACCEPT, `${ACCEPT}\nTrip service->>Sessions: write trips []`]],
    [],
  ],
  ["the close ignores the bids' lock", "online-auction", [LOCKED_BID], ["guard-bypassed"]],
  [
    "the close takes the bids' lock",
    "online-auction",
    [LOCKED_BID, [CLOSE, `Closer->>${LOCK}\n${CLOSE}`]],
    [],
  ],
  [
    "the close ignores the bids' owner",
    "online-auction",
    [[BID, BID.replace("state", "owner, route=by:auctionID")]],
    ["guard-bypassed"],
  ],
  [
    "a row lock holds up every writer",
    "online-auction",
    [[BID, "read auctions [guard=lock]\nAPI->>Auction DB: write auctions + write bids"]],
    [],
  ],
  [
    "an atomic command in two steps",
    "online-auction",
    [[BID, `read auctions\nAPI->>Auction DB: ${BID.replace("state", "atomic")}`]],
    ["atomic-in-two-steps?"],
  ],
  [
    "an atomic command in one step",
    "online-auction",
    [[BID, `read auctions + ${BID.replace("state", "atomic")}`]],
    [],
  ],
  [
    "a read and a write in an atomic script",
    "online-auction",
    [
      [
        `API->>Auction DB: ${BID}`,
        "critical atomic script\nloop each seatId\nAPI->>Auction DB: read auctions\nend\nAPI->>Auction DB: write auctions + write bids\nend\n%%",
      ],
    ],
    [],
  ],
  [
    "a read before a condition",
    "online-auction",
    [[BID, `read auctions\nAPI->>Auction DB: ${BID}`]],
    [],
  ],
])("%s", ([, slug, edits, expected]) => {
  expect(writeFindings(slug, edits)).toEqual(expected);
});

test.for([
  [`Auction DB: ${BID}`, false],
  [`Auction DB: ${BID.replace("state", "check")}`, true],
  [`Auction cache: write auctions [guard=state]\nAPI->>Auction DB: ${BID}`, true],
] as const)("a cache fill before %j", ([steps, isLost]) => {
  const fill = `Auction cache: read auctions [ttl=1s]
    opt miss
    API->>Auction DB: read auctions
    API-)Auction cache: write auctions [guard=none]
    end`;
  const edit: [string, string] = [`Auction DB: ${BID}`, `${fill}\nAPI->>${steps}`];
  expect(writeFindings("online-auction", [edit])).toEqual(isLost ? ["lost-update"] : []);
});
