import { describe, expect, test } from "vitest";
import { findingsAt, gradeEdited } from "../../../fixtures/design-sheet.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";

describe.for([
  ["twitter", "Feed service->>Follows DB: read follows [] only the celebrities"],
  ["photo-sharing", "Feed service->>Follow DB: read follows [] only the celebrities"],
] as const)("the fan-out of %s", ([slug, fetch]) => {
  function findings(attributes: string, edition: number, isFetched: boolean = true): Diagnostic[] {
    const edits: [string, string][] = [["except=largest", attributes]];
    if (!isFetched) edits.push([fetch, ""]);
    return findingsAt(gradeEdited(slug, { edits }, { edition }).design!, "question.celebrity");
  }

  test.for([
    ["except=largest", 3, []],
    ["except=largest", 4, []],
    ["except=none", 3, ["wrong-answer"]],
    ["except=none", 4, ["step-causes-scenario"]],
    ["", 3, ["ask-task-question"]],
    ["", 4, []],
    ["celebrity=pull", 3, []],
    ["celebrity=pull, except=none", 3, ["wrong-answer"]],
    ["celebrity=mixed, except=none", 4, []],
  ] as const)("with [%s] in edition %i", ([attributes, edition, rules]) => {
    expect(findings(attributes, edition).map(({ rule }) => rule)).toEqual(rules);
  });

  test("fails for another reason than a silent step, if no feed fetches what it skips", () => {
    const [skipping] = findings("except=largest", 4, false);
    const [silent] = findings("", 4, false);
    expect([skipping?.rule, silent?.rule]).toEqual([
      "scenario-not-handled",
      "scenario-not-handled",
    ]);
    expect(skipping?.params).not.toEqual(silent?.params);
  });
});
