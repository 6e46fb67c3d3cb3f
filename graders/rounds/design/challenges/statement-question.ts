import type { OpenItem } from "../../../designs/advice/agenda/open-items.ts";
import type { Blueprint } from "../../../designs/calculate/blueprint.ts";
import type { DesignTask } from "../../../designs/problem/design-parts.ts";
import { listOf, requestName, sentences } from "../probes/spoken-words.ts";

/** What a step lacks if the candidate has yet to write its statement, rather than correct a part of it. */
const WHOLE_STATEMENT = ["condition", "values", "row", "check"];

/** Whether an item asks for a step's statement, because its words cannot run. */
export function asksForStatement(item: OpenItem | undefined): boolean {
  return (
    item?.says.rule === "state-the-condition" && WHOLE_STATEMENT.includes(item.says.params.lacks)
  );
}

/** Asks for the statement of the step on a line, as a deep dive. It names the inputs, but no column or condition. */
export function statementQuestion({ routes, task }: Blueprint, line: number | undefined): string {
  const route = routes.find(({ steps }) => steps.some((it) => it.line === line));
  const step = route?.steps.find((it) => it.line === line);
  return sentences(
    route &&
      step &&
      `In ${requestName(route)}, take the step from ${step.from.name} to ${step.to.name}.`,
    "Write its statement, with its values, and I will run it.",
    inputsText(task, route?.request),
  );
}

/** Tells the candidate the inputs of a request. Undefined for a job, or a request that kata does not run. */
export function inputsText({ scenarioSetup }: DesignTask, request = ""): string | undefined {
  const inputs = scenarioSetup?.requests[request]?.inputs;
  return inputs && `You have ${listOf(inputs.map((it) => `\`:${it}\``))}.`;
}
