import { expect, test } from "vitest";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";

const POST = "POST /tweets {text} -> 201 {id}";
const KEY = "\n// postTweet: the idempotency key is elsewhere";
const grade = (api: string, edition: number) =>
  gradeChanged("twitter", { api }, { edition, skipsIncidents: true });

test.each([KEY, "\n// search: the operation is elsewhere"])(
  "%j earns points only before edition 4",
  (answer) => {
    expect(grade(POST + answer, 3).api.points).toBeGreaterThan(grade(POST, 3).api.points);
    expect(grade(POST + answer, 4).api.points).toBe(grade(POST, 4).api.points);
  },
);

test.each([
  [POST, 3, false],
  [POST, 4, true],
  [POST.replace("text", "text, Idempotency-Key"), 4, false],
])("%s lacks the key that its steps rely on in edition %i: %s", (line, edition, isMissed) => {
  expect(grade(line + KEY, edition).design!.missedGates.includes("api.postTweet")).toBe(isMissed);
});
