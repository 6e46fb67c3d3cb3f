import { expect, test } from "vitest";
import { shortenerSheet } from "../../../../graders/fixtures/round-sheets.ts";
import { newPartsOf } from "./new-parts-of.ts";

const BEFORE = shortenerSheet();

test.each([
  ["nothing", BEFORE, [], []],
  ["a size", shortenerSheet({ copies: "2" }), ["MySQL"], []],
  ["a step's detail", BEFORE.replace("mode=insert", "mode=upsert"), [], ["Web MySQL"]],
  ["a reply", BEFORE.replace("[ttl=0s] 302", "[ttl=1d] 302"), [], ["Client Web"]],
  ["a new box", BEFORE.replace("Kafka: send", "SQS: send"), ["SQS"], ["Web SQS"]],
])("%s marks only its own box or arrow", (_, after, boxes, arrows) => {
  const parts = newPartsOf(BEFORE, after);
  expect(parts.boxes).toEqual(boxes);
  expect(parts.arrows.map(({ from, to }) => `${from} ${to}`)).toEqual(arrows);
});
