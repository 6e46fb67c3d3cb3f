import { sizeReasons } from "../calculate/size-reason.ts";
import { calculateOurs } from "../judge/verdict/our-design.ts";
import { subjectFor } from "../judge/verdict/subject-for.ts";
import { answerProse } from "../syntax/answer-prose.ts";
import { parseDesignFile, setupLinesIn } from "../syntax/document/parse-worksheet.ts";
import { readBoard } from "../syntax/board/read-board.ts";
import { amountsOf } from "../problem/amounts.ts";
import type { DesignTask } from "../problem/design-parts.ts";
import { SOMETHING_ELSE } from "../problem/further-attributes.ts";
import { LETTERS } from "../problem/option-letters.ts";
import { signaturesText } from "../problem/signatures-text.ts";
import type { Variant } from "../problem/variant.ts";
import { joinLines, type NumberedLine } from "../text/numbered-line.ts";
import { answerStory } from "./answer-story.ts";
import { boxSection } from "./box-table.ts";
import { dataRows, sizeCells } from "./data-rows.ts";
import { demandsOf } from "./demands.ts";
import { generatedStatement } from "./generated-statement.ts";
import { hotKeyFacts, loadLine, loadRows } from "./load-rows.ts";
import { NOTATION_FILE } from "./notation.ts";
import type { DesignRows } from "./render-sheet.ts";
import { fillStatement, statementFor } from "../problem/statement-text.ts";
import { dataFacts, loadFacts, regionFacts } from "./task-facts.ts";
import { taskFigures } from "./task-figures.ts";

/** Matches the heading of a prose section in an answer file. */
const PROSE = /^## (?!Boxes|Requests|Background jobs|Questions)/m;

/** The template data for a design problem. With `showsOurs`, it includes the reference answer. */
export function designRows(
  { system, values }: Variant,
  task: DesignTask,
  showsOurs: boolean,
): DesignRows {
  const amounts = amountsOf(system, values);
  const ours = showsOurs ? calculateOurs(subjectFor(system, task, values)) : undefined;
  const answer = showsOurs ? task.answer : "";
  const file = showsOurs ? parseDesignFile(answer).design : undefined;
  const figures = taskFigures(system, amounts, !showsOurs);

  const demands = demandsOf(system);
  const statement = statementFor(task);
  const { introductions } = answerProse(answer);
  const questions = Object.entries(task.questions).map(
    ([id, { ask, isVital, options, at: steps }]) => ({
      id,
      ask,
      isVital,
      isAtStep: steps !== undefined,
      somethingElse: SOMETHING_ELSE,
      options: options.map(({ id: value, text, consequence, needs }, at) => ({
        letter: LETTERS[at],
        id: value,
        text,
        tick:
          ours?.blueprint.design.answers.get(id)?.letters.includes(LETTERS.charAt(at)) === true
            ? "x"
            : " ",
        verdict:
          consequence === undefined
            ? `_Right${needs.length === 0 ? "" : `, with ${needs.map(({ lacks }) => lacks.replace(/: .*/, "")).join(" and ")}`}._`
            : `_No: ${consequence}._`,
      })),
    }),
  );
  return {
    ...demands,
    notationFile: NOTATION_FILE,
    statement:
      statement === undefined
        ? generatedStatement({ task, figures, ...demands })
        : fillStatement(statement, system, amounts),
    signatures: signaturesText(task),
    story: ours !== undefined && statement !== undefined && answerStory(system, ours),
    loadLines: loadRows(task, figures).map(loadLine),
    hotKeys: hotKeyFacts(task, figures),
    loadFacts: loadFacts(task, figures),
    data: dataRows(task, figures)
      .filter(({ id }) => showsOurs || !isGiveaway(task, id))
      .map((row) => ({ ...row, sizeCells: sizeCells(row) })),
    dataFacts: dataFacts(task, figures),
    regions: task.regions && {
      count: task.regions.count,
      roundTrip: figures.say(task.regions.roundTrip, "duration"),
      facts: regionFacts(task.regions),
    },
    requests: Object.entries(task.requests).map(([id, request]) => ({
      id,
      label: request.label,
      isOptional: demands.optionalRequests.includes(id),
      introduction: introductions.get(id) ?? "",
      diagram:
        sourceOf(file?.requests.find(({ name }) => name === id)?.lines ?? []) || "sequenceDiagram",
    })),
    drawingHints: drawingHints(task),
    jobs: file === undefined ? [] : jobRows(answer, file.jobs, introductions),
    questions: questions.filter(({ isAtStep }) => !isAtStep),
    challenges: task.challenges,
    stepQuestions: questions.filter(({ isAtStep }) => isAtStep),
    boxes: ours === undefined ? "" : boxSection(ours, sizeReasons(ours)).join("\n"),
    setupLines: setupLinesIn(answer),
    prose: showsOurs ? task.answer.slice(PROSE.exec(task.answer)?.index ?? Infinity).trim() : "",
  };
}

/** Each job of the reference answer, with its name if the answer file gives one. */
function jobRows(
  answer: string,
  lines: readonly NumberedLine[],
  introductions: ReadonlyMap<string, string>,
): object[] {
  return readBoard(answer)
    .diagrams.filter(({ isJob, steps }) => isJob && steps.length > 0)
    .map(({ name, headingLine, line, endLine }) => ({
      name: headingLine === undefined ? "" : name,
      introduction: introductions.get(name) ?? "",
      diagram: sourceOf(lines.filter((it) => it.line >= line && it.line < endLine)),
    }));
}

/** Whether to hide data from the worksheet: listing a store of idempotency keys would give away how to handle retries. */
function isGiveaway({ data }: DesignTask, id: string): boolean {
  const { loss, fresh, shared, once } = data[id] ?? {};
  return id === "dedupKeys" && loss === "harmless" && !fresh && !shared && !once;
}

/** Hints on drawing and partition keys. They suggest designs, so a worksheet has them only on request. */
function drawingHints({ requests, data }: DesignTask): string[] {
  const ofRequests = Object.values(requests).flatMap(({ label, drawing }) =>
    drawing === undefined ? [] : `**${label}.** ${drawing}`,
  );
  const ofData = Object.entries(data).flatMap(([id, { shardKeys }]) => {
    const keys = Object.keys(shardKeys).toSorted();
    return keys.length === 0 ? [] : `Possible partition keys of \`${id}\`: ${keys.join(", ")}.`;
  });
  return [...ofRequests, ...ofData];
}

function sourceOf(lines: readonly NumberedLine[]): string {
  return joinLines(lines).trim();
}
