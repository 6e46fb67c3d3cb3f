import { percent } from "../quantity/figures.ts";
import type { DesignTask } from "../task/design-parts.ts";
import type { TaskFigures } from "./task-figures.ts";

type Data = DesignTask["data"][string];

/** What a sheet says about one kind of data. */
export interface DataRow {
  readonly id: string;
  readonly label: string;
  readonly rules: string;
  readonly size: string;
  readonly total: string;
  readonly hot: string;
}

const LOSSES = {
  never: "Never lost",
  rebuilt: "Can be rebuilt",
  harmless: "May be lost",
} as const;

export function dataRows(task: DesignTask, figures: TaskFigures): DataRow[] {
  const { say, value } = figures;
  return Object.entries(task.data).map(([id, data]) => ({
    id,
    label: data.label,
    rules: `${rulesOf(data, figures).join(", ")}.`,
    size: say(data.size, "bytes"),
    total: say(data.total, "bytes"),
    hot: `caching ${data.hot === undefined ? "all" : say(data.hot, "bytes")} hits ${percent(value(data.hitRate))}`,
  }));
}

function rulesOf(
  { loss, once, fresh, shared, writtenBy }: Data,
  { say, value }: TaskFigures,
): string[] {
  return [
    LOSSES[loss],
    once && "never written twice",
    fresh &&
      (value(fresh.within) === 0
        ? "never stale"
        : `at most ${say(fresh.within, "duration")} stale`),
    shared && "same on all servers",
    writtenBy.length === 0 && loss === "never" && "already stored",
  ].filter((it) => typeof it === "string");
}
