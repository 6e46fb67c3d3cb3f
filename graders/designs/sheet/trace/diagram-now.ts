import { type Diagram, readBoard } from "../edit/read-board.ts";

/** Finds a diagram again in the edited text, with up-to-date steps and line numbers. */
export function diagramNow(text: string, diagram: Diagram): Diagram {
  return readBoard(text).diagrams.find(({ id }) => id === diagram.id) ?? diagram;
}
