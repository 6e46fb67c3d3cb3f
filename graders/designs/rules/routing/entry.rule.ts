import type { Blueprint } from "../../calculate/blueprint.ts";
import { ATTRIBUTES } from "../../task/attributes.ts";
import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import { NO_DESIGN, designLines } from "../../sheet/document/read-design-parts.ts";
import { type Hop, capacityOf } from "../../design/design.ts";
import { withAttribute } from "../../sheet/drawing/step-label.ts";
import type { Choice } from "../../design/choice.ts";
import { type Check, type Fault, askWith, gate } from "../check.ts";
import { throughBalancer } from "../../sheet/answers/through-balancer.ts";

/** Where clients call a service of several machines directly, something must spread their requests. */
export function checkEntry(blueprint: Blueprint, sheet: Worksheet): Check[] {
  const direct = blueprint.routes
    .flatMap(({ hops }) => hops)
    .filter(({ from, to }) => from.kind === "client" && capacityOf(to).role === "logic")
    .filter(({ to }) => to.copies !== 1);
  const isSpread = ({ attributes }: Hop): boolean =>
    attributes.spread !== undefined || attributes.route?.startsWith("by:") === true;
  const answered = new Set(direct.filter(isSpread).map(({ to }) => to));
  const open = direct.filter(({ to }) => !answered.has(to));
  const faults = [...unspread(direct), ...question(blueprint, sheet, open)];
  return direct.length === 0 ? [] : [{ id: "entry", label: "Load balancing", weight: 0, faults }];
}

function unspread(direct: readonly Hop[]): Fault[] {
  const hops = direct.filter(({ attributes }) => attributes.spread === "none");
  return [...new Map(hops.toReversed().map((hop) => [hop.to, hop])).values()].map((hop) =>
    gate({ rule: "requests-not-spread", params: { box: hop.to.name } }, hop),
  );
}

/** One question settles all such calls. */
function question(blueprint: Blueprint, sheet: Worksheet, open: readonly Hop[]): Fault[] {
  const [first] = open;
  if (first === undefined) return [];
  const parts = sheet.design ?? NO_DESIGN;
  const source = new Map(designLines(parts).map(({ line, text }) => [line, text]));
  const calls = [...new Map(open.map((hop) => [hop.line, hop])).values()].map((hop) => ({
    hop,
    text: source.get(hop.line) ?? "",
  }));
  const stated = Object.entries(ATTRIBUTES.spread.choices).map(([value, meaning]): Choice => ({
    answer: `spread=${value}`,
    meaning,
    edits: calls.map(({ hop: { line, part }, text }) => ({
      line,
      text: withAttribute(text, part, "spread", value),
    })),
  }));
  const boxes = [...new Set(open.map(({ to }) => to.name))];
  const choices = stated.toSpliced(1, 0, throughBalancer(blueprint, parts, calls));
  return [askWith({ rule: "ask-what-spreads", params: { boxes } }, first.line, choices)];
}
