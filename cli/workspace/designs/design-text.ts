import {
  fenceBody,
  LETTERS,
  lineAt,
  parseWorksheet,
  readBoard,
  type System,
  writtenPolicy,
} from "../../../graders/designs/index.ts";
import { withReadableLabels, writtenAnswer } from "../../../graders/rounds/index.ts";

/** What the candidate has put on a sheet, without the sheet's own instructions. */
export function designText(system: System, sheet: string): string {
  const { rows, slots } = parseWorksheet(sheet);
  const { table, diagrams } = readBoard(sheet);
  const figures = [...rows.values()].filter(({ answer, how }) => answer + how !== "");
  const boxes = table.map(({ line }) => lineAt(sheet, line)).filter((row) => /[^\s|:-]/.test(row));
  const readable = withReadableLabels(system, sheet);
  const policy = writtenPolicy(sheet);
  const answers = Object.entries(system.design?.questions ?? {}).flatMap(
    ([id, { ask, options }]) => {
      const letters = writtenAnswer(sheet, { part: "question", id });
      return options
        .filter((_, at) => letters.includes(LETTERS.charAt(at)))
        .map(({ text }) => `${id}: ${ask} ${text}`);
    },
  );
  const parts = [
    listed(
      "Numbers:",
      figures.map(
        ({ id, answer, how }) => `${id}: ${answer && how ? `${answer} (${how})` : answer || how}`,
      ),
    ),
    ...[...slots.values()].map(({ id, body }) => body.trim() !== "" && `${id}:\n${body}`),
    boxes.join("\n"),
    policy !== "" && `policy: ${policy}`,
    ...diagrams
      .filter(({ steps }) => steps.length > 0)
      .map(({ id, name, isJob, fences }) =>
        [
          isJob ? `${name} (${id}):` : `${id}:`,
          ...fences.map((fence) => fenceBody(readable, fence)),
        ].join("\n"),
      ),
    listed("Answers:", answers),
  ];
  return parts.filter(Boolean).join("\n\n");
}

function listed(title: string, items: readonly string[]): string {
  return items.length === 0 ? "" : [title, ...items].join("\n- ");
}
