import { expect, test } from "vitest";
import { findingsAt, gradeEdited } from "../../../fixtures/design-sheet.ts";

const ACK = "Recipient->>Load balancer: acknowledge\n    Load balancer->>Chat servers: acknowledge";
const LIST = "Delivery workers->>Inbox DB: write inbox";
const CLEAR = "Chat servers->>Inbox DB: delete inbox [] it is no longer waiting";

test.for<[string, [string, string][], string[]]>([
  ["cleared without an acknowledgment", [[ACK, ""]], ["scenario-not-handled"]],
  ["cleared after a reply", [[ACK, "Recipient-->>Chat servers: got it"]], []],
  [
    "left for the catch-up",
    [
      [ACK, ""],
      [CLEAR, ""],
    ],
    [],
  ],
  [
    "written instead of the push",
    [
      [ACK, ""],
      [CLEAR, ""],
      [LIST, "%%"],
      ["else [] offline", `else [] offline\n${LIST}`],
    ],
    ["scenario-not-handled"],
  ],
])("an inbox entry that is %s", ([, edits, rules]) => {
  const verdict = gradeEdited("whatsapp", { edits }).design!;
  expect(findingsAt(verdict, "question.tunnel").map(({ rule }) => rule)).toEqual(rules);
});
