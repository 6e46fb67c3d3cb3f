import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import { fenceBody } from "../../../designs/syntax/board/edit-lines.ts";
import { writtenPolicy } from "../../../editor/edit/edit-policy.ts";
import { readBoard } from "../../../designs/syntax/board/read-board.ts";
import { findSystems } from "../../../designs/problem/find-systems.ts";
import { loadSystem } from "../../../designs/authoring/open/load-system.ts";
import { createVariant } from "../../../designs/problem/variant.ts";
import { parseWorksheet } from "../../../designs/syntax/document/parse-worksheet.ts";
import { renderMarkdown } from "../../../worksheets/render-markdown.ts";
import { gradeNow } from "../grade-round.ts";
import { roundSheet } from "../round-sheet.ts";
import { writtenAnswer } from "../spoken-answers.ts";
import { taskQuestions } from "./choice-questions.ts";
import { Dictation } from "./dictation.ts";
import { drawDictation } from "./draw-dictation.ts";
import { withReadableLabels } from "./readable-steps.ts";
import { undone } from "./sheet-revisions.ts";

const quote = "as I said";
const count = (cell = "") => Number(cell.replaceAll(",", "")) || undefined;

test.each([...findSystems(PACKAGE_ROOT).keys()])(
  "our design of %s can be dictated as read_design words it, and undone",
  (slug) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    const render = (audience: "answers" | "candidate") =>
      renderMarkdown({
        variant: createVariant(system),
        audience,
        prefix: "decimal",
        hints: false,
        katas: [],
      });
    const [ours, blank] = [render("answers"), roundSheet(system, render("candidate"))];
    const session = newSession({}, system);
    session.apply({ at: 0, kind: "handover", to: "assistant" });
    session.apply({ at: 0, kind: "turn", speaker: "candidate", text: quote });
    const { boxes, table, diagrams } = readBoard(ours);
    const readable = withReadableLabels(system, ours);
    const dictation = Dictation.parse({
      boxes: boxes.map(({ name, kind, line }) => {
        const row = table.find((it) => it.line === line)!.row!;
        const sizes = (["machines", "shards", "copies", "regions"] as const).map((it) => [
          it,
          count(row[it]),
        ]);
        return {
          name,
          kind,
          quote,
          shardKey: row["shard key"] || undefined,
          ...Object.fromEntries(sizes),
        };
      }),
      paths: diagrams.map(({ id, fences }) => {
        const text = fenceBody(readable, fences[0]!);
        return { request: id, steps: text.split("\n"), quote };
      }),
      parts: [
        ...(["dataModel", "api"] as const).map((part) => ({
          part,
          quote,
          text: parseWorksheet(ours).slots.get(part)?.body,
        })),
        ...(writtenPolicy(ours) ? [{ part: "policy", quote, text: writtenPolicy(ours) }] : []),
      ],
      changes: parseWorksheet(ours).design?.setup?.map(({ text }) => ({ line: text, quote })),
      answers: taskQuestions(session, blank).map(({ id }) => ({
        question: id,
        quote,
        choice: writtenAnswer(ours, { part: "question", id }),
      })),
    });
    const { sheet, drawing } = drawDictation(session, blank, dictation);
    const { diagram, api, dataModel } = gradeNow(session, sheet);
    for (const { points, of } of [diagram, api, dataModel]) expect(points).toBeCloseTo(of);
    expect(undone(sheet, drawing.undoPatch)).toBe(blank);
  },
);
