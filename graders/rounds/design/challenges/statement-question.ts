import type { OpenItem } from "../../../designs/advice/agenda/open-items.ts";
import type { DesignTask } from "../../../designs/problem/design-parts.ts";
import { diagramAt, readBoard } from "../../../designs/syntax/board/read-board.ts";
import type { OwnDesign } from "../own-design.ts";
import { listOf, sentences } from "../probes/spoken-words.ts";

/** What a step lacks if the candidate has yet to write its statement, rather than correct a part of it. */
const WHOLE_STATEMENT = ["condition", "values", "row", "check"];

/** The data whose statement an item asks for, because the step's words cannot run. Undefined for any other item. */
export function dataToState(item: OpenItem | undefined): string | undefined {
  if (item?.says.rule !== "state-the-condition") return undefined;
  const { lacks, data } = item.says.params;
  return WHOLE_STATEMENT.includes(lacks) ? data : undefined;
}

/**
 * Asks for what a run lacks at a step. For a statement, it names the request's inputs, but no column or condition.
 * @param ask the question for anything other than a statement
 */
export function runQuestion(
  { text, blueprint: { task } }: OwnDesign,
  item: OpenItem,
  ask: string,
): string {
  const { id = "", steps = [] } = diagramAt(readBoard(text), item.line ?? 0) ?? {};
  const step = steps.find(({ line }) => line === item.line);
  if (step === undefined || item.says.rule === "ask-start-value") return ask;
  const label = task.requests[id]?.label;
  const data = dataToState(item);
  return sentences(
    `In ${label === undefined ? "a background job" : `“${label}”`}, take step ${steps.indexOf(step) + 1}, from ${step.from} to ${step.to}.`,
    data === undefined
      ? ask
      : `Write its statement on \`${data}\`, with its values, and I will run it.`,
    data !== undefined && inputsText(task, id),
  );
}

/** Tells the candidate the inputs of a request. Undefined for a job, or a request that kata does not run. */
export function inputsText({ scenarioSetup }: DesignTask, request = ""): string | undefined {
  const inputs = scenarioSetup?.requests[request]?.inputs;
  return inputs && `You have ${listOf(inputs.map((it) => `\`:${it}\``))}.`;
}
