import { amountsOf } from "../calculate/amounts.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import type { System } from "../definition/system.ts";
import type { Quantity } from "../quantity/dimension.ts";
import type { SheetFormat } from "./sheet-format.ts";
import type { Subject } from "./subject.ts";

const latest = new WeakMap<System, { key: string; subject: Subject }>();

/**
 * A task under these assumptions, with the reader and the rules of a format.
 * The same arguments twice in a row give the same object, by which calculations are cached.
 */
export function subjectFor(
  system: System,
  task: DesignTask,
  assumptions: ReadonlyMap<string, Quantity>,
  format: SheetFormat,
): Subject {
  const key = JSON.stringify([...assumptions]);
  const known = latest.get(system);
  if (known?.key === key && known.subject.task === task && known.subject.format === format)
    return known.subject;
  const subject = { system, task, amounts: amountsOf(system, assumptions), format };
  latest.set(system, { key, subject });
  return subject;
}
