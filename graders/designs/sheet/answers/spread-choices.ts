import type { Choice } from "../../design/choice.ts";
import type { Design, Hop } from "../../design/design.ts";
import { ATTRIBUTES } from "../../task/attributes.ts";
import type { Worksheet } from "../document/parse-worksheet.ts";
import { designLines, NO_DESIGN } from "../document/read-design-parts.ts";
import { withAttribute } from "../drawing/step-label.ts";
import { throughBalancer } from "./through-balancer.ts";

/** The choices for how these calls are load-balanced, each with its edits to the worksheet. */
export function spreadChoices(design: Design, sheet: Worksheet, hops: readonly Hop[]): Choice[] {
  const parts = sheet.design ?? NO_DESIGN;
  const source = new Map(designLines(parts).map(({ line, text }) => [line, text]));
  const oneForEachLine = new Map(hops.map((hop) => [hop.line, hop]));
  const calls = [...oneForEachLine].map(([line, hop]) => ({ hop, text: source.get(line) ?? "" }));
  const stated = Object.entries(ATTRIBUTES.spread.choices).map(([value, meaning]): Choice => ({
    answer: `spread=${value}`,
    meaning,
    edits: calls.map(({ hop: { line, part }, text }) => ({
      line,
      text: withAttribute(text, part, "spread", value),
    })),
  }));
  return stated.toSpliced(1, 0, throughBalancer(design, parts, calls));
}
