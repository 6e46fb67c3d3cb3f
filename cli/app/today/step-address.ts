import type { NextStep } from "../../../graders/practice/status/next-step.ts";
import { ADDRESS } from "../../workspace/api/addresses.ts";

/** The page on which a step is done; undefined if only the terminal can do it. */
export function stepAddress({
  kind,
  slug,
  step,
}: Pick<NextStep, "kind" | "slug" | "step">): string | undefined {
  switch (kind) {
    case "choose-plan":
      return ADDRESS.today;
    case "lesson":
      return ADDRESS.lesson(slug);
    case "kata":
    case "level":
      return ADDRESS.kata(slug);
    case "sketch":
    case "worksheet":
      return ADDRESS.design(slug);
    case "round":
      return ADDRESS.newRound(slug);
    case "open-round":
      return ADDRESS.round(slug);
    case "cards":
      return step === undefined ? undefined : ADDRESS.chapterCards(slug);
    case "mock":
      return slug === "design" ? ADDRESS.designs : undefined;
    case "serve":
    case "drill":
      return undefined;
  }
}
