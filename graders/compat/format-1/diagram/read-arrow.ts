import type { LineCursor } from "../../../designs/text/line-cursor.ts";
import { cleanLabel } from "./read-box.ts";

/** The link between two boxes. */
export interface ArrowMention {
  readonly label: string;
  readonly async: boolean;
  readonly direction: "forward" | "back" | "both";
  /** `~~~` only arranges boxes. */
  readonly invisible: boolean;
}

const EDGE_ID = /[\w-]+@(?=[-=<~.xo])/y;
const INVISIBLE = /~{3,}/y;
const LABEL = /\|(\s*"[^"]*"\s*|[^|]*)\|/y;

/**
 * Each line style, with an inline label (`-- text -->`) and without. An `x` or `o` head must be
 * followed by a space, because in `A---orders` the `o` starts a name.
 */
const HEAD = "(>|[xo](?=\\s))?";
const TAIL = "(<|[xo](?=[-=]))?";
const TEXT = '(\\s*"[^"]*"\\s*|.+?)';
const LINES: readonly { readonly pattern: RegExp; readonly async: boolean }[] = [
  { pattern: new RegExp(`${TAIL}-\\.+()-${HEAD}`, "y"), async: true },
  { pattern: new RegExp(`${TAIL}-\\.(?![-.])${TEXT}\\.+-${HEAD}`, "y"), async: true },
  { pattern: new RegExp(`${TAIL}={2,}()>`, "y"), async: false },
  { pattern: new RegExp(`${TAIL}={3,}()${HEAD}`, "y"), async: false },
  { pattern: new RegExp(`${TAIL}==(?![=>])${TEXT}={2,}${HEAD}`, "y"), async: false },
  { pattern: new RegExp(`${TAIL}-{2,}()(>)`, "y"), async: false },
  { pattern: new RegExp(`${TAIL}-{3,}()${HEAD}`, "y"), async: false },
  { pattern: new RegExp(`${TAIL}--(?![->])(?![xo]\\s)${TEXT}-{2,}${HEAD}`, "y"), async: false },
  { pattern: new RegExp(`${TAIL}--()${HEAD}`, "y"), async: false },
  { pattern: /(<)?-()(>)/y, async: false },
  { pattern: /()()([→⟶⇒]|=>)/y, async: false },
  { pattern: /(↔|⟷)()()/y, async: false },
];

export function readArrow(cursor: LineCursor): ArrowMention | undefined {
  cursor.take(EDGE_ID);
  if (cursor.take(INVISIBLE) !== undefined) {
    return { label: "", async: false, direction: "forward", invisible: true };
  }
  for (const { pattern, async } of LINES) {
    const match = cursor.take(pattern);
    if (match === undefined) continue;
    // The third pattern has a literal `>` instead of a group for the head.
    const hasHead = match[3] !== undefined ? match[3] !== "" : match[0].endsWith(">");
    cursor.skipSpace();
    const label = cursor.take(LABEL)?.[1] ?? match[2] ?? "";
    const direction = directionOf(match[1] !== undefined && match[1] !== "", hasHead);
    return { label: cleanLabel(label), async, direction, invisible: false };
  }
  return undefined;
}

function directionOf(hasTail: boolean, hasHead: boolean): ArrowMention["direction"] {
  if (hasTail === hasHead) return "both";
  return hasTail ? "back" : "forward";
}
