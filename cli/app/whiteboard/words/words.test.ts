import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { findSystems } from "../../../../graders/designs/problem/find-systems.ts";
import { loadSystem } from "../../../../graders/designs/authoring/open/load-system.ts";
import { createVariant } from "../../../../graders/designs/problem/variant.ts";
import { parseWorksheet } from "../../../../graders/designs/syntax/document/parse-worksheet.ts";
import { renderMarkdown } from "../../../../graders/worksheets/render-markdown.ts";
import { headline } from "../../../ui/worksheet/report-line.ts";
import { readParts } from "../text/read-parts.ts";
import { GRADED_PARTS } from "../state/graded-parts.ts";
import { runSheet } from "../state/run-sheet.ts";
import { formulaWords } from "./formula-words.ts";
import { forThePage } from "./sheet-words.ts";
import { sheetSubject } from "../../../../graders/worksheets/index.ts";

function open(slug: string) {
  const system = loadSystem(PACKAGE_ROOT, slug);
  const blank = renderMarkdown({
    variant: createVariant(system),
    audience: "candidate",
    prefix: "decimal",
    hints: false,
    katas: [],
  });
  return { system, blank, subject: sheetSubject(system, parseWorksheet(blank))! };
}

test.for([...findSystems(PACKAGE_ROOT).keys()])(
  "the page has none of the terminal's words for %s",
  (slug) => {
    const { system, blank, subject } = open(slug);
    const text = blank
      .replace(/(\| per second \|) /g, "$1 7/s ")
      .replace(/slot: dataModel -->\s+```text\n/, `$&${system.entities[0]?.id}(note)\n`)
      .replace(/slot: api -->\s+```text\n/, "$&GET /nothing\n");
    const { report } = runSheet(system, text, {});
    const shown = [
      ...readParts(text).map(({ raw, section }) =>
        forThePage(raw, section).replace(
          /`(.+?)`/g,
          (all, code: string) => formulaWords(subject, code) ?? all,
        ),
      ),
      ...GRADED_PARTS.flatMap(({ linesOf }) => linesOf(report, "app")).flatMap((line) => [
        headline(line, "app"),
        line.more ?? "",
      ]),
    ];
    const ids = Object.keys({ ...system.estimates, ...system.assumptions }).filter((id) =>
      /[A-Z]/.test(id),
    );
    // A request's input, such as `:holdTime`, is a name that the page shows too.
    const terminal = new RegExp(
      String.raw`kata worksheet|--reveal|\[x\]|line \d|^(?:api|dataModel)\.|(?<!:)\b(?:${ids.join("|")})\b`,
    );
    expect(shown.filter((it) => terminal.test(it))).toEqual([]);
  },
);

test.for([
  "orders(id pk, userId fk, total)",
  "POST /v1/orders {items} -> 201 {id}",
  "write orders",
  "my orders",
])("`%s` stays as it is, although an estimate is called orders", (code) => {
  const { system, subject } = open("ticket-booking");
  expect(formulaWords(subject, "orders * 2")).toBe(`“${system.estimates["orders"]?.label}” × 2`);
  expect(formulaWords(subject, code)).toBeUndefined();
});

test.for([
  [
    "",
    "Fill in the cells and blocks; notes can go between them. Then run `kata worksheet grade <this file>`.",
  ],
  [
    "estimates",
    "Give a number and a unit: `7K/s`, `80 MB`. A formula alone (numbers, IDs, `second day month year`) earns half.",
  ],
  ["data model", "Tables with columns and keys: `orders(id pk, userId fk, total)`, or SQL."],
  ["api", "One per line: `POST /v1/orders {items} -> 201 {id}`."],
  ["questions", "Tick one answer each, with `[x]`. More than one may be correct."],
] as const)(
  "an older sheet's instruction under %j is replaced, and the lines around it stay",
  ([section, printed]) => {
    const [above, shown, below] = forThePage(
      `Give up on SQL?\n${printed}\nStore at least these: users.`,
      section,
    ).split("\n");
    expect([above, below]).toEqual(["Give up on SQL?", "Store at least these: users."]);
    expect(shown).not.toBe(printed);
    expect(forThePage(printed, "decisions")).toBe(printed);
  },
);
