import {
  type Board,
  capacityOf,
  type DesignTask,
  type Diagram,
  readBoard,
} from "../../../../graders/designs/index.ts";
import { endsOf, typedParts } from "./typed-parts.ts";
import { type Ends, traceCall } from "./trace-click.ts";

/** How a request gets from the client to its first service. */
export interface Opening {
  readonly request: string;
  readonly calls: readonly Ends[];
  /** `Client → Load balancer → Service` */
  readonly path: string;
}

/** The different openings that an empty request can take over from the others. */
export function openingsFor(task: DesignTask, board: Board, { id, steps }: Diagram): Opening[] {
  const request = task.requests[id];
  if (steps.length > 0 || request?.isInternal !== false) return [];
  // On these, the user has to say which arrow keeps the connection open.
  if (request.devices !== undefined || request.ways.some((way) => "hold" in way)) return [];
  const all = board.diagrams.flatMap((it) => openingOf(task, board, it) ?? []);
  return all.filter((it) => all.find(({ path }) => path === it.path) === it);
}

export function addOpening(text: string, task: DesignTask, id: string, { calls }: Opening): string {
  return calls.reduce((result, ends, count) => {
    const board = readBoard(result);
    const diagram = board.diagrams.find((it) => it.id === id);
    return diagram
      ? traceCall(result, task, { board, diagram, count }, ends, { step: "" })
      : result;
  }, text);
}

function openingOf(task: DesignTask, board: Board, { id, steps }: Diagram): Opening | undefined {
  const calls: Ends[] = [];
  for (const step of steps) {
    const [ends, last] = [endsOf(board, step), calls.at(-1)];
    const isPlain = typedParts(board, task, step).some(({ operation }) => operation === undefined);
    if (!ends || !isPlain || (last ? last.to !== ends.from : ends.from.kind !== "client")) break;
    calls.push(ends);
    if (capacityOf(ends.to).role === "logic") break;
  }
  const path = [steps[0]?.from, ...calls.map(({ to }) => to.name)].join(" → ");
  // A single arrow is one click anyway.
  return calls.length > 1 ? { request: id, calls, path } : undefined;
}
