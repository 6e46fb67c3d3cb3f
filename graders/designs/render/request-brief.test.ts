import { expect, test } from "vitest";
import { renderMarkdown } from "../../compat/render-markdown.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { loadSystem } from "../authoring/open/load-system.ts";
import { TYPED_INSTRUCTIONS } from "../sheet/document/typed-instructions.ts";
import { amountsOf } from "../task/amounts.ts";
import { editionNumbered, NEWEST_EDITION } from "../task/editions/editions.ts";
import { findSystems } from "../task/find-systems.ts";
import { isPractice } from "../task/key-estimates.ts";
import { createVariant } from "../task/variant.ts";
import { adoptEdition } from "./adopt-edition.ts";
import { requestBrief } from "./request-brief.ts";
import { taskFigures } from "./task-figures.ts";

function briefOf(slug: string, request: string, hidesEstimates: boolean): string[] {
  const { system, values } = createVariant(loadSystem(PACKAGE_ROOT, slug));
  const figures = taskFigures(system, amountsOf(system, values), hidesEstimates);
  return requestBrief(system.design!, request, figures, TYPED_INSTRUCTIONS);
}

function blankOf(slug: string): string {
  const variant = createVariant(loadSystem(PACKAGE_ROOT, slug));
  return renderMarkdown({
    variant,
    audience: "candidate",
    prefix: "decimal",
    hints: false,
    katas: [],
  });
}

test.for([
  // 2 million fans arrive in 60 seconds.
  ["join", false, "At the peak, this request runs about 33,300 times a second."],
  ["join", true, "At the peak, this request runs at the rate that you estimate (`arrivalRps`)."],
  // 5,000 shoppers refresh every 2 seconds, and at the peak every arriving fan looks.
  [
    "map",
    true,
    "On average, this request runs about 2,500 times a second. At the peak, it runs 13 times as often.",
  ],
  // 5,000 shoppers in 4 minutes, three tries each. That follows from an estimate, but is none.
  [
    "reserve",
    true,
    "On average, this request runs about 63 times a second. At the peak, it runs 5 times as often.",
  ],
] as const)("the load of `%s`, with estimates hidden: %s", ([request, hidesEstimates, load]) => {
  expect(briefOf("ticket-booking", request, hidesEstimates)[0]).toBe(load);
});

test("a scored estimate stays hidden when the task spells out its formula", () => {
  const { system, values } = createVariant(loadSystem(PACKAGE_ROOT, "ticket-booking"));
  const { say } = taskFigures(system, amountsOf(system, values), true);
  expect(say("fans / arrivalWindow", "rate")).toBe("at the rate that you estimate (`arrivalRps`)");
});

test.for([...findSystems(PACKAGE_ROOT).keys()])(
  "the design on the blank sheet of %s has no formula, and names only scored estimates",
  (slug) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    const blank = blankOf(slug);
    const design = blank.slice(blank.indexOf("\n## Design"), blank.indexOf("\n## Background jobs"));
    expect(design).not.toMatch(/`[^`\n]* [*/] [^`\n]*\d`| 1 times\b|undefined|NaN/);
    const named = [...design.matchAll(/that you estimate \(`(.+?)`\)/g)].map(([, id = ""]) => id);
    expect(named.filter((id) => !(id in system.estimates) || isPractice(system, id))).toEqual([]);
  },
);

test("a sheet states the rules of its edition, also once it has been upgraded", () => {
  const blank = blankOf("url-shortener");
  const system = loadSystem(PACKAGE_ROOT, "url-shortener");
  const first = adoptEdition(blank, editionNumbered(1), system);
  expect(blank).toContain("over 100% of its capacity");
  expect(first).not.toContain("over 100% of its capacity");
  expect(adoptEdition(first, NEWEST_EDITION, system)).toBe(blank);
  expect(adoptEdition(blank, NEWEST_EDITION, system)).toBe(blank);
});
