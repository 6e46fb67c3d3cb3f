import type { Rating } from "../../graders/study/index.ts";

/** When to give a card each rating. */
export const RATING_MEANINGS: Readonly<Record<Rating, string>> = {
  again: "I did not know it",
  hard: "I barely got it",
  good: "I knew it",
  easy: "I knew it at once",
};
