import {
  type Overrides,
  type System,
  withFigures,
  type Worksheet,
} from "../../../graders/designs/index.ts";
import { sheetSubject } from "../../../graders/worksheets/index.ts";

/**
 * What each request must do, with the worksheet's own numbers.
 * @param set the assumptions that a twist has changed
 */
export function requestTasks(system: System, worksheet: Worksheet, set?: Overrides): string[] {
  const subject = sheetSubject(system, worksheet, set);
  return Object.entries(subject.task.requests).map(
    ([id, { task }]) => `${id}: ${withFigures(task, system, subject.amounts)}`,
  );
}
