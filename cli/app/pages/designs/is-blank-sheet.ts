import { isPolicyLine, parseWorksheet, readBoard } from "../../../../graders/designs/index.ts";

/** Whether a sheet has no more answers than this blank. An earlier version of kata may have given it other instructions. */
export function isBlankSheet(text: string, blank: string): boolean {
  return text === blank || answersIn(text) === answersIn(blank);
}

function answersIn(text: string): string {
  const { front, rows, slots, design } = parseWorksheet(text);
  const lines = [...(design?.boxes ?? []), ...(design?.questions ?? [])].map((it) => it.text);
  return JSON.stringify([
    [front?.version, front?.set, front?.areEstimatesSkipped],
    [...rows.values()].map(({ answer, how, given }) => answer + how + given).filter(Boolean),
    [...slots.values()].map(({ body }) => body),
    lines.filter((line) => /^\s*\|.*\w|\[\w\]/.test(line) || isPolicyLine(line)),
    readBoard(text).diagrams.map(({ steps }) => steps.length),
    readBoard(text).sketch,
  ]);
}
