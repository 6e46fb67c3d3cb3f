import { expect, test } from "vitest";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";

const POST = "POST /tweets {text} -> 201 {id}";
const KEY = "\n// postTweet: the idempotency key is elsewhere";
const grade = (api: string) => gradeChanged("twitter", { api }, { skipsIncidents: true });

test.each([KEY, "\n// search: the operation is elsewhere"])("%j earns no points", (answer) => {
  expect(grade(POST + answer).api.points).toBe(grade(POST).api.points);
});

test.each([
  [POST, true],
  [POST.replace("text", "text, Idempotency-Key"), false],
])("%s lacks the key that its steps rely on: %s", (line, isMissed) => {
  expect(grade(line + KEY).design!.missedGates.includes("api.postTweet")).toBe(isMissed);
});
