import { expect, test } from "vitest";
import { answerTruthfully, rightDesigns } from "../../../fixtures/answer-truthfully.ts";
import { SAMPLED_SYSTEMS } from "../../../fixtures/sampled-systems.ts";

const DIALOGUES = SAMPLED_SYSTEMS.flatMap(rightDesigns).map((design) => ({
  name: design.name,
  ...answerTruthfully(design),
}));

test.for(DIALOGUES)(
  "$name passes by true answers, and each question has a real choice",
  ({ passes, overmerged, questions }) => {
    expect(passes).toBe(true);
    expect(overmerged).toEqual([]);
    expect(questions.filter(({ choices }) => choices.length < 2)).toEqual([]);
  },
);

test("a right design gets a median of six questions at most", () => {
  const counts = DIALOGUES.map(({ questions, boxQuestions }) => questions.length + boxQuestions);
  const sorted = counts.toSorted((a, b) => a - b);
  // Each system has our answer and another right design.
  expect(sorted.length).toBeGreaterThanOrEqual(2 * SAMPLED_SYSTEMS.length);
  expect(sorted[0]).toBeGreaterThan(0);
  expect(sorted[Math.floor(sorted.length / 2)]).toBeLessThanOrEqual(6);
});
