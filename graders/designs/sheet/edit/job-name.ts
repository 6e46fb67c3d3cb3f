import type { DiagramMessage } from "../drawing/read-sequence.ts";
import { parseMessage } from "../drawing/step-label.ts";

/** A default name for a job, from its first step: "Indexer: read events". */
export function derivedJobName([first]: readonly DiagramMessage[]): string {
  if (first === undefined) return "New job";
  const words = parseMessage(first.text).parts[0]?.words ?? "";
  return words === "" ? `${first.from} to ${first.to}` : `${first.from}: ${words}`;
}
