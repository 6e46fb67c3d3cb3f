import { expect, test } from "vitest";
import { type WriteCase, writeFindings } from "../../../fixtures/write-findings.ts";
import { blockingFindings } from "../../../fixtures/blocking-findings.ts";
import { gradeEdited } from "../../../fixtures/design-sheet.ts";

const MISSING = ["attribute-without-column"];
const CLAIM = "guard=state] only if the driver";
const CLOSED = "leaderID, status, version, index (status, endsAt)";
const NO_NAMED_COLUMN: [string, string] = [", column=status", ""];
const NO_OFFSET: [string, string] = ["partition pk, offset", "partition pk"];
const ADDS: [string, string] = ["mode=overwrite, guard=version", "mode=add, key=row"];

test.for<WriteCase>([
  [
    "nothing to test",
    "uber",
    [["status, currentTripID fk, offerExpiresAt, cityCode, index (offerExpiresAt)", "cityCode"]],
    MISSING,
  ],
  ["a current ride and an expiry", "uber", [["dob, status,", "dob,"]], []],
  ["the database's own version", "uber", [[CLAIM, "guard=version, column=xmin]"]], []],
  ["a test of an absent column", "uber", [[CLAIM, 'guard=state, if="stock > 0"]']], MISSING],
  ["a test of a column", "uber", [[CLAIM, `guard=state, if="status <> 'busy'"]`]], []],
  ["a condition in prose", "uber", [[CLAIM, 'guard=state, if="the driver is free"]']], []],
  ["a birthday as the version", "uber", [[CLAIM, "guard=version, column=dob]"]], MISSING],
  [
    "an attempt as the version",
    "job-scheduler",
    [["runs [guard=state", "runs [guard=version"]],
    [],
  ],
  [
    "a table of offers",
    "uber",
    [
      [CLAIM, "guard=unique]"],
      ["- cabs(", "- assignments(driver_id pk, ride_id, created_at)\n- cabs("],
    ],
    [],
  ],
  [
    "a unique key in the same transaction",
    "uber",
    [
      ["[guard=state] + write trips", "[guard=unique] + write trips"],
      ["driverID index", "driverID unique"],
    ],
    [],
  ],
  ["a winner says closed", "online-auction", [[CLOSED, "winner_id"]], []],
  ["a leader does not say closed", "online-auction", [[CLOSED, "leaderID"]], MISSING],
  [
    "a TTL replaces no status",
    "online-auction",
    [
      [CLOSED, "leaderID"],
      ["state] closed", "state, ttl=30d]"],
    ],
    MISSING,
  ],
  [
    "an amount as the status",
    "uber",
    [
      ["unique, status, amount", "unique, amount"],
      ["row, state=pending", "row, state=pending, column=amount"],
    ],
    ["attribute-without-column, no run"],
  ],
  [
    "an own table keeps the offset",
    "top-k",
    [NO_OFFSET, ["mode=add]", "mode=add] + write progress []"]],
    [],
  ],
  ["a flag as the status", "uber", [["dob, status,", "dob, is_available,"]], []],
  ["a column that kata does not know", "uber", [["dob, status,", "dob, zustand,"]], []],
  [
    "only the current ride",
    "uber",
    [
      [
        "status, currentTripID fk, offerExpiresAt, cityCode, index (offerExpiresAt)",
        "current_ride_id",
      ],
    ],
    [],
  ],
  ["a named column", "uber", [[CLAIM, "guard=state, column=currentTripID]"]], []],
  ["a named column that is not there", "uber", [[CLAIM, "guard=state, column=holder]"]], MISSING],
  ["a named column that cannot fit", "uber", [[CLAIM, "guard=state, column=email]"]], MISSING],
  ["no version", "uber", [[CLAIM, "guard=version]"]], MISSING],
  [
    "a version",
    "uber",
    [
      [CLAIM, "guard=version]"],
      ["dob, status,", "status, etag,"],
    ],
    [],
  ],
  ["only the email is unique", "uber", [[CLAIM, "guard=unique]"]], MISSING],
  [
    "pending without a status",
    "uber",
    [["unique, status, amount", "unique, amount"]],
    ["attribute-without-column, no run"],
  ],
  ["no price", "online-auction", [["endsAt, priceMinor,", "endsAt,"]], MISSING],
  [
    "nothing says closed",
    "online-auction",
    [
      ["leaderID, status,", "leaderID,"],
      ["(status, endsAt)", "(endsAt)"],
    ],
    MISSING,
  ],
  [
    "the price as a version",
    "online-auction",
    [
      ["status, version", "status"],
      ["[guard=state] +", "[guard=version] +"],
    ],
    [],
  ],
  ["no offset", "top-k", [NO_OFFSET], MISSING],
  ["a sum forgets its IDs", "online-judge", [ADDS], MISSING],
  [
    "a sum keeps its IDs",
    "online-judge",
    [ADDS, ["score, version", "score, countedSubmissions"]],
    [],
  ],
])("%s", ([, slug, edits, expected]) => {
  expect(writeFindings(slug, slug === "uber" ? [NO_NAMED_COLUMN, ...edits] : edits)).toEqual(
    expected,
  );
});

test.for([
  ["Flink", false],
  ["worker", true],
] as const)("offsets without a table, in a %s", ([kind, isMissing]) => {
  const findings = blockingFindings("top-k", {
    boxes: `| Counter | ${kind} | | | | |`,
    dataModel: "counts(span pk, startsAt pk, videoID pk, views)",
    isUnsized: true,
  });
  expect(findings.includes("attribute-without-column")).toBe(isMissing);
});

test("the only fitting column is listed", () => {
  expect(gradeEdited("uber", { edits: [] }).design!.notChecked).toContainEqual(
    expect.objectContaining({
      rule: "attribute-column-assumed",
      params: { attribute: "guard=state", data: "assignments", column: "status" },
    }),
  );
});

test.for([
  ["status", []],
  ["source", ["attribute-without-column"]],
] as const)("a ride is accepted only if its %s is unchanged", ([column, expected]) => {
  const guarded = `+ write trips [mode=update, guard=state, column=${column}]`;
  expect(blockingFindings("uber", [["+ write trips []", guarded]])).toEqual(expected);
});

test.for([
  ["priceMinor", MISSING],
  ["holderID", []],
  ["zustand", []],
] as const)("a note calls %s the status, beside a real status", ([column, expected]) => {
  const edits: [string, string][] = [
    ["priceMinor, holderID)", `priceMinor, holderID, zustand)\nseats.${column} holds the status.`],
    ["[guard=state] held", `[mode=update, guard=state, column=${column}] held`],
  ];
  expect(blockingFindings("ticket-booking", edits)).toEqual(expected);
});
