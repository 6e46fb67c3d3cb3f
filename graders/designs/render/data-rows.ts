import { percent } from "../quantity/figures.ts";
import type { DesignTask } from "../task/design-parts.ts";
import type { TaskFigures } from "./task-figures.ts";

type Data = DesignTask["data"][string];

/** A row of the sheet's table of data. */
export interface DataRow {
  readonly id: string;
  readonly label: string;
  readonly rules: string;
  readonly size: string;
  readonly total: string;
  readonly hot: string;
}

const LOSSES = {
  never: "It must never be lost.",
  rebuilt: "It can be rebuilt if it is lost.",
  harmless: "Losing it does no harm.",
} as const;

export function dataRows(task: DesignTask, figures: TaskFigures): DataRow[] {
  const { say, value } = figures;
  return Object.entries(task.data).map(([id, data]) => ({
    id,
    label: data.label,
    rules: rulesOf(data, figures).join(" "),
    size: say(data.size, "bytes"),
    total: say(data.total, "bytes"),
    hot: `A cache of ${say(data.hot ?? data.total, "bytes")} answers ${percent(value(data.hitRate))} of the reads.`,
  }));
}

function rulesOf(
  { loss, once, fresh, shared, writtenBy }: Data,
  { say, value }: TaskFigures,
): string[] {
  return [
    LOSSES[loss],
    once && "A retry must not write it twice.",
    fresh &&
      (value(fresh.within) === 0
        ? "A cached copy must never be out of date."
        : `A cached copy may be up to ${say(fresh.within, "duration")} out of date.`),
    shared && "All servers must see the same value.",
    writtenBy.length === 0 && loss === "never" && "It already exists before these requests run.",
  ].filter((it) => typeof it === "string");
}
