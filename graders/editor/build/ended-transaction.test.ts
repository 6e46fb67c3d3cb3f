import { expect, test } from "vitest";
import { lineOf } from "../line/step-line.ts";
import { canJoinPrevious } from "./change-step.ts";
import { optionsOf } from "./clause-options.ts";
import { placeAt, sheetWith } from "./fixtures/sample-place.ts";

const DB = "Tweet service->>Tweets DB:";
const [BEGIN, WRITE, COMMIT] = [`${DB} BEGIN`, `${DB} write tweets`, `${DB} COMMIT`];

test.each([
  ["a write", [WRITE], true],
  ["a write that follows a COMMIT", [BEGIN, WRITE, COMMIT, WRITE], true],
  ["a branch that commits early", [BEGIN, WRITE, "opt duplicate", COMMIT, "end"], true],
  ["a COMMIT", [BEGIN, WRITE, COMMIT], false],
  ["a COMMIT on the write's line", [`${DB} BEGIN#59; write tweets#59; COMMIT`], false],
  ["a transaction's block", ["critical transaction", WRITE, "end"], false],
])("whether a step is offered the previous transaction after %s", (_, lines, isOffered) => {
  const call = "Client->>Tweet service: post";
  const place = placeAt(sheetWith(call, ...lines, `${DB} write outbox`), -1);
  const options = optionsOf({ name: "", attribute: "commit" }, lineOf(place).parts[0]!, place);
  expect(canJoinPrevious(place)).toBe(isOffered);
  expect(options.some(({ text }) => text === "in the previous transaction")).toBe(isOffered);
});
