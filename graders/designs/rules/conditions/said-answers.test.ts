import { describe, expect, test } from "vitest";
import { findingsAt, gradeEdited } from "../../../fixtures/design-sheet.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";

describe.for([
  ["twitter", "Feed service->>Follows DB: read follows [] only the celebrities"],
  ["photo-sharing", "Feed service->>Follow DB: read follows [] only the celebrities"],
] as const)("the fan-out of %s", ([slug, fetch]) => {
  function findings(attributes: string, isFetched: boolean = true): Diagnostic[] {
    const edits: [string, string][] = [["except=largest", attributes]];
    if (!isFetched) edits.push([fetch, ""]);
    return findingsAt(gradeEdited(slug, { edits }).design!, "question.celebrity");
  }

  test.for([
    ["except=largest", []],
    ["except=none", ["step-causes-scenario"]],
    ["", ["ask-task-question"]],
    ["celebrity=pull", []],
    ["celebrity=pull, except=none", ["step-causes-scenario"]],
    ["celebrity=mixed, except=none", []],
  ] as const)("with [%s]", ([attributes, rules]) => {
    expect(findings(attributes).map(({ rule }) => rule)).toEqual(rules);
  });

  test("fails for another reason than a silent step, if no feed fetches what it skips", () => {
    const [skipping] = findings("except=largest", false);
    const [silent] = findings("", false);
    expect([skipping?.rule, silent?.rule]).toEqual([
      "scenario-not-handled",
      "scenario-not-handled",
    ]);
    expect(skipping?.params).not.toEqual(silent?.params);
  });
});
