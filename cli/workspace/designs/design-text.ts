import { withReadableLabels, writtenAnswer } from "../../../graders/rounds/index.ts";
import {
  allQuestions,
  fenceBody,
  LETTERS,
  lineAt,
  parseWorksheet,
  readBoard,
  type System,
} from "../../../graders/designs/index.ts";
import { writtenPolicy } from "../../../graders/editor/index.ts";

/**
 * What the candidate has put on a sheet, without the sheet's own instructions.
 * @param labelOf what to put before a line of a slot, a box or a diagram, by its number in the sheet
 */
export function designText(
  system: System,
  sheet: string,
  labelOf: (line: number) => string = () => "",
): string {
  const labeled = (text: string, first: number): string =>
    text
      .split("\n")
      .map((line, at) => labelOf(first + at) + line)
      .join("\n");
  const { rows, slots, design } = parseWorksheet(sheet);
  const { table, diagrams } = readBoard(sheet);
  const figures = [...rows.values()].filter(({ answer, how }) => answer + how !== "");
  const boxes = table
    .filter(({ line }) => /[^\s|:-]/.test(lineAt(sheet, line)))
    .map(({ line }) => labeled(lineAt(sheet, line), line));
  const readable = withReadableLabels(system, sheet);
  const policy = writtenPolicy(sheet);
  const answers = Object.entries(allQuestions(system.design)).flatMap(([id, { ask, options }]) => {
    const letters = writtenAnswer(sheet, { part: "question", id });
    return options
      .filter((_, at) => letters.includes(LETTERS.charAt(at)))
      .map(({ text }) => `${id}: ${ask} ${text}`);
  });
  const parts = [
    listed(
      "Numbers:",
      figures.map(
        ({ id, answer, how }) => `${id}: ${answer && how ? `${answer} (${how})` : answer || how}`,
      ),
    ),
    ...[...slots.values()].map(
      ({ id, body, line }) => body.trim() !== "" && `${id}:\n${labeled(body, line)}`,
    ),
    boxes.join("\n"),
    policy !== "" && `policy: ${policy}`,
    design?.setup?.map(({ line, text }) => labeled(text, line)).join("\n"),
    ...diagrams
      .filter(({ steps }) => steps.length > 0)
      .map(({ id, name, isJob, fences }) =>
        [
          isJob ? `${name} (${id}):` : `${id}:`,
          ...fences.map((fence) => labeled(fenceBody(readable, fence), fence.line)),
        ].join("\n"),
      ),
    listed("Answers:", answers),
  ];
  return parts.filter(Boolean).join("\n\n");
}

function listed(title: string, items: readonly string[]): string {
  return items.length === 0 ? "" : [title, ...items].join("\n- ");
}
