import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { costsPoints, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy } from "../../../fixtures/toy-design.ts";

const ON_TWO = [
  costsPoints("overloaded-without-zone", { box: "API", share: expect.closeTo(1.05), machines: 2 }),
];

// With 1,000 puts and a call for each request, 9,000 gets make 10,500 requests. A server takes 5,000.
test.each([
  [3, 9_000, ON_TWO],
  [3, 8_000, []],
  [4, 9_000, ON_TWO],
  [5, 9_000, []],
  [2, 9_000, [costsPoints("overloaded-with-all-zones", { box: "API" })]],
])("%i servers with %i gets a second", (servers, gets, expected) => {
  const toy = { box: `API | service | ${servers}`, getTask: { rate: `${gets} / second` } };
  expect(findingsIn(judgeToy(toy), "zone")).toMatchObject(expected);
});

test("a zone takes 9 of the 25 servers for Twitter's feeds", () => {
  const verdict = judgeChanged("twitter", { boxes: "| Feed service | service | 25 |" });
  expect(findingsIn(verdict, "zone")).toMatchObject([
    costsPoints("overloaded-without-zone", {
      box: "Feed service",
      share: expect.closeTo(1.35, 1),
      machines: 16,
    }),
  ]);
});
