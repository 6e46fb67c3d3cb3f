import { expect, test } from "vitest";
import { type WriteCase, writeFindings } from "../../../fixtures/write-findings.ts";
import { gradeEdited } from "../../../fixtures/design-sheet.ts";

const MISSING = ["attribute-without-column"];
const CLAIM = "guard=state] only if the driver";
const ADDS: [string, string] = ["mode=overwrite, guard=version", "mode=add, key=row"];

test.for<WriteCase>([
  ["no status", "uber", [["dob, status,", "dob,"]], MISSING],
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
  ["no offset", "top-k", [["partition pk, offset", "partition pk"]], MISSING],
  ["a sum forgets its IDs", "online-judge", [ADDS], MISSING],
  [
    "a sum keeps its IDs",
    "online-judge",
    [ADDS, ["score, version", "score, countedSubmissions"]],
    [],
  ],
])("%s", ([, slug, edits, expected]) => {
  expect(writeFindings(slug, edits)).toEqual(expected);
});

test("the third edition does not require it", () => {
  expect(writeFindings("online-judge", [ADDS], 3)).toEqual([]);
});

test("the only fitting column is listed", () => {
  expect(gradeEdited("uber", { edits: [] }, { edition: 4 }).design!.notChecked).toContainEqual(
    expect.objectContaining({
      rule: "attribute-column-assumed",
      params: { attribute: "guard=state", data: "assignments", column: "status" },
    }),
  );
});
