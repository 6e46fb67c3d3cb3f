import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../graders/katas/index.ts";
import { findSystems } from "../../../../graders/designs/definition/find-systems.ts";
import { loadSystem } from "../../../../graders/designs/definition/load-system.ts";
import { createVariant } from "../../../../graders/designs/definition/variant.ts";
import { parseWorksheet } from "../../../../graders/designs/document/parse-worksheet.ts";
import { renderMarkdown } from "../../../../graders/designs/render/render-markdown.ts";
import { readParts } from "../text/read-parts.ts";
import { GRADED_PARTS } from "../state/graded-parts.ts";
import { runSheet, subjectOf } from "../state/run-sheet.ts";
import { formulaWords } from "./formula-words.ts";
import { reportText } from "./report-words.ts";
import { forThePage } from "./sheet-words.ts";

test.for([...findSystems(PACKAGE_ROOT).keys()])(
  "the page has none of the terminal's words for %s",
  (slug) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    const text = renderMarkdown({
      variant: createVariant(system),
      audience: "candidate",
      prefix: "decimal",
      hints: false,
      katas: [],
    })
      .replace(/(\| per second \|) /g, "$1 7/s ")
      .replace(/slot: dataModel -->\s+```text\n/, `$&${system.entities[0]?.id}(note)\n`)
      .replace(/slot: api -->\s+```text\n/, "$&GET /nothing\n");
    const subject = subjectOf(system, parseWorksheet(text))!;
    const { report } = runSheet(system, text, false);
    const shown = [
      ...readParts(text).map(({ raw }) =>
        forThePage(raw).replace(
          /`(.+?)`/g,
          (all, code: string) => formulaWords(subject, code) ?? all,
        ),
      ),
      ...GRADED_PARTS.flatMap(({ linesOf }) => linesOf(report)).flatMap((line) =>
        [line.text, line.more ?? ""].map((it) => reportText(system, it)),
      ),
    ];
    const ids = Object.keys({ ...system.estimates, ...system.assumptions }).filter((id) =>
      /[A-Z]/.test(id),
    );
    const terminal = new RegExp(
      String.raw`kata worksheet|--reveal|\[x\]|line \d|^(?:api|dataModel)\.|\b(?:${ids.join("|")})\b`,
    );
    expect(shown.filter((it) => terminal.test(it))).toEqual([]);
  },
);
