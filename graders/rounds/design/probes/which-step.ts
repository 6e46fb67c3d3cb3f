import type { Blueprint } from "../../../designs/calculate/blueprint.ts";
import { type Hop, stepOf } from "../../../designs/design/design.ts";
import { listOf } from "./spoken-words.ts";
import type { WeakPoint } from "./weak-points.ts";

const ORDINALS = ["first", "second", "third", "fourth", "fifth"];

/** Says which of a request's identical steps a question is about, with a space after it. Otherwise "". */
export function whichStep({ routes }: Blueprint, { fault, question }: WeakPoint): string {
  for (const { hops } of routes) {
    const asked = hops.find(({ line, part }) => line === fault.line && part === fault.asks?.part);
    const twins = hops.filter((hop) => asked !== undefined && isSameStep(hop, asked));
    const meant = twins.flatMap(({ line }, at) =>
      question?.lines.includes(line) === true ? (ORDINALS[at] ?? `${at + 1}th`) : [],
    );
    if (meant.length > 0 && meant.length < twins.length)
      return `The following step comes more than once, and I mean the ${listOf(meant)} time. `;
  }
  return "";
}

function isSameStep(a: Hop, b: Hop): boolean {
  return a.from.name === b.from.name && a.to.name === b.to.name && stepOf(a) === stepOf(b);
}
