import type { CodePiece, Run, RunStep, Snapshot } from "../../../graders/designs/index.ts";
import { withoutControls } from "../../../graders/model/index.ts";
import { wrap } from "../text/wrap.ts";
import {
  actorText,
  DECIDING_NOTE,
  DEFAULT_STOP,
  differingRows,
  expectedTitle,
  interleavingsText,
  NO_ROW,
  ranAsText,
  resultText,
  rowsBefore,
  rowsToList,
  rowTitle,
  runHeadline,
  viewNote,
} from "./run-words.ts";

/** A line before it is wrapped. Its continuation is indented two columns further than its prefix. */
type Line = readonly [prefix: string, text: string];

/** An executed run as numbered steps, for the terminal, MCP and the report's page. It uses no color and no table. */
export function runLines(run: Run, width: number): string[] {
  const indent = " ".repeat(`${run.steps.length}. `.length);
  const start = rowTexts(run, rowsBefore(run, 0), [...run.stored.keys()]);
  const lines: Line[] = [
    ["", sentences(runHeadline(run), interleavingsText(run))],
    ["", `Start: ${run.start}`],
    ...start.map((text): Line => [indent, text]),
    ...run.steps.flatMap((step, index) => stepLines(run, step, index, indent)),
    ["", ranAsText(run)],
  ];
  return lines
    .filter(([, text]) => text !== "")
    .flatMap(([prefix, text]) =>
      wrap(withoutControls(text), width, prefix, " ".repeat(prefix.length + 2)).split("\n"),
    );
}

function stepLines(run: Run, step: RunStep, index: number, indent: string): Line[] {
  const { actor, time, at, code, after, told } = step;
  const number = `${index + 1}.`.padEnd(indent.length);
  const wrong = run.wrong?.index === index ? run.wrong : undefined;
  const place = at && `line ${at.line}`;
  const heading = [actorText(step), time, place].filter(Boolean).join(", ");
  const outcome = [
    sentences(resultText(step), step.stopsByDefault && DEFAULT_STOP, viewNote(run, index)),
    ...rowTexts(run, after, rowsToList(run, index)),
    told ? `${actor} is told “${told.text}”.` : "",
  ];
  const expected = [
    ...(wrong?.expectedRows
      ? rowTexts(run, wrong.expectedRows, differingRows(after, wrong.expectedRows))
      : []),
    ...(wrong?.expectedReply ? [`${actor} is told “${wrong.expectedReply.text}”.`] : []),
  ];
  return [
    [number, wrong ? `${heading}: the first wrong step` : heading],
    ...code.map((pieces): Line => [indent, pieces.map(({ text }) => text).join("")]),
    ...code
      .flat()
      .flatMap(comparisonLines)
      .map((text): Line => [`${indent}  `, text]),
    ...outcome.map((text): Line => [indent, text]),
    [indent, expected.length === 0 ? "" : `${expectedTitle(step)}:`],
    ...expected.map((text): Line => [`${indent}  `, text]),
  ];
}

function comparisonLines(piece: CodePiece): string[] {
  if (piece.kind !== "comparison") return [];
  const { text, values, result, isDeciding } = piece;
  const line = `${text}: ${values} is ${result}`;
  return isDeciding ? [line, `^ ${DECIDING_NOTE}.`] : [line];
}

/** The rows with these indexes, such as "seats 14C: status=held, held_by=ana". */
function rowTexts({ stored }: Run, snapshot: Snapshot, indexes: readonly number[]): string[] {
  return stored.flatMap((row, at) => {
    if (!indexes.includes(at)) return [];
    const values = snapshot[at]?.map((value, column) => `${row.columns[column]}=${value}`);
    return `${rowTitle(row)}: ${values ? values.join(", ") || "exists" : NO_ROW}`;
  });
}

function sentences(...texts: readonly (string | undefined)[]): string {
  return texts.flatMap((text) => (text ? text.replace(/\.?$/, ".") : [])).join(" ");
}
