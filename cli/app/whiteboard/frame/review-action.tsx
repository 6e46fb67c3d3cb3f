import { type ReactNode, use } from "react";
import { OpinionSlots, ReviewButton } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/** The way to have the reasoning judged: by the user's own model after a pass, or else by any assistant. */
export function ReviewAction(): ReactNode {
  const isPassed = useWhiteboard().run?.report.reached === true;
  const opinion = use(OpinionSlots);
  return isPassed && opinion ? opinion.button : use(ReviewButton);
}
