import { numberLines } from "../../../designs/text/numbered-line.ts";
import type { Diagram } from "./diagram.ts";
import { fromMessages, isMessages } from "./from-messages.ts";
import { isAsciiArt, readAsciiArt } from "./read-ascii-art.ts";
import { readFlowchart } from "./read-flowchart.ts";
import { splitStatements } from "./split-statements.ts";

/**
 * Reads the boxes and arrows of a Mermaid flowchart or sequence diagram, PlantUML, ASCII art, or a
 * list of arrows (`Client -> API -> DB`). Whatever cannot be read becomes a problem with its line.
 *
 * @param firstLine the 1-based line of the file on which the diagram starts
 */
export function parseDiagram(text: string, firstLine = 1): Diagram {
  const lines = numberLines(text, firstLine);
  if (isMessages(text)) return readFlowchart(fromMessages(lines));
  return isAsciiArt(text) ? readAsciiArt(lines) : readFlowchart(splitStatements(lines));
}
