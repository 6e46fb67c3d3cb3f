import type { Diagram } from "../../../../graders/designs/index.ts";
import { type ArrowLook, plainArrows } from "../board/arrow-look.ts";
import { badgeOf } from "../board/step-labels.ts";
import { isSameLink, type Link } from "../layout/link.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import type { ListedStep } from "../steps/listed-steps.ts";
import type { Tracer } from "./use-tracer.ts";
import { WAY_LETTERS } from "./way-words.ts";

/** The arrows in Trace. The request's arrows are numbered, and those of candidate routes are dotted and lettered. */
export function traceArrows(
  whiteboard: Whiteboard,
  diagram: Diagram,
  steps: readonly ListedStep[],
  { ways, isChoosing, pointed }: Tracer,
): ArrowLook[] {
  const waysAlong = (link: Link): number[] =>
    [...ways.keys()].filter((at) => ways[at]?.steps.some((step) => isSameLink(step, link)));
  // Put each route's letter on the first and the last arrow that no other route uses.
  const lettered = ways.map((way) => {
    const own = way.steps.filter((step) => waysAlong(step).length === 1);
    return isChoosing === true ? [...own.slice(0, 1), ...own.slice(-1)] : [];
  });
  return plainArrows(whiteboard).map((arrow) => {
    const own = steps.filter(({ step }) => !step.isReply && isSameLink(step, arrow));
    const numbers = own.flatMap(({ number, index }) =>
      number === undefined
        ? []
        : badgeOf(String(number), { form: "step", place: { diagram: diagram.id, step: index } }),
    );
    const letters = lettered.flatMap((links, at) =>
      links.some((link) => isSameLink(link, arrow))
        ? badgeOf(WAY_LETTERS.charAt(at), { form: "way" })
        : [],
    );
    const isOnOffer = waysAlong(arrow).some((at) => at === (pointed ?? at));
    return {
      ...arrow,
      state: isOnOffer ? "maybe" : own.length > 0 ? "lit" : "faint",
      isHandOff: own.length > 0 && own.every(({ step }) => step.arrow === "open"),
      labels: [...numbers, ...letters],
    };
  });
}
