import { expect, test } from "vitest";
import { gradeEdited } from "../../fixtures/design-sheet.ts";
import { printPolicy } from "../task/policy-attributes.ts";
import { choicesFor } from "./policy-choices.ts";

const gradeWith = (policy: string) =>
  gradeEdited("collaborative-editor", {
    edits: [["policy: retries=3, backoff=1s, shed=100ms", policy]],
  });

test("backoff and jitter get a sound design through a storm of reconnects", () => {
  const { values } = choicesFor("strain", ["reconnect"]).find(({ meaning }) =>
    meaning.includes("exponential backoff and jitter"),
  )!;
  expect(gradeWith(`policy: ${printPolicy(values)}`).reached).toBe(true);
  expect(gradeWith("policy: retries=3, backoff=1s").reached).toBe(false);
});
