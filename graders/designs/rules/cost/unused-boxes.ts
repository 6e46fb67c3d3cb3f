import type { Blueprint } from "../../calculate/blueprint.ts";
import type { DesignParts } from "../../sheet/document/read-design-parts.ts";
import { splitRow, tableRow } from "../../sheet/document/slots.ts";
import { type Box, type Hop, capacityOf, stepOf } from "../../design/design.ts";
import { readTableLines } from "../../sheet/drawing/read-boxes.ts";
import type { Choice } from "../../design/choice.ts";
import { type Fault, askWith } from "../check.ts";

/** The answers stand in the table of boxes, after the kind: `sql (other feature)`. */
const PURPOSES = {
  "other feature": "It serves a part of the product that these requests do not cover",
  archive: "It keeps a backup, an audit trail or data for analysis",
  spare: "Nothing uses it today, but we may need it later",
} as const;
type Purpose = keyof typeof PURPOSES;

/** These only ever serve the requests that pass through them. */
const ONLY_ON_A_PATH: readonly Box["kind"][] = ["cdn", "balancer", "gateway", "cache"];

/** Asks what a box is for if no step reaches it, or if nothing reads what it is given. */
export function unusedBoxes(blueprint: Blueprint, parts: DesignParts): Fault[] {
  const hops = blueprint.routes.flatMap((route) => route.hops);

  return blueprint.design.boxes.flatMap((box): Fault | [] => {
    const isConnected = hops.some(({ from, to }) => from === box || to === box);
    const row = rowOf(box, parts);
    if (row === undefined || capacityOf(box).role === "outside") return [];
    if (isConnected && !isUnread(blueprint, box)) return [];
    const params = { box: box.name };
    if (row.purpose === "spare")
      return { rule: "box-without-purpose", params, isGate: false, line: box.line, box: box.name };
    const offered = purposesOf(box, isConnected);
    if (offered.some((purpose) => purpose === row.purpose)) return [];
    const choices = offered.map((purpose): Choice => ({
      answer: purpose,
      meaning: PURPOSES[purpose],
      edits: [{ line: box.line, text: row.with(purpose) }],
    }));
    const question = isConnected
      ? askWith({ rule: "ask-unread-store", params }, box.line, choices)
      : askWith({ rule: "ask-unconnected-box", params }, box.line, [
          ...choices,
          {
            answer: "remove",
            meaning: "Nothing: remove it",
            edits: [{ line: box.line, text: "" }],
          },
        ]);
    return { ...question, box: box.name };
  });
}

function purposesOf(box: Box, isConnected: boolean): Purpose[] {
  if (ONLY_ON_A_PATH.includes(box.kind)) return ["spare"];
  return isConnected && capacityOf(box).isDurable === true
    ? ["archive", "other feature", "spare"]
    : ["other feature", "spare"];
}

/** Object storage is the usual place for an archive, and what the task asks to keep needs no reader. */
function isUnread(blueprint: Blueprint, box: Box): boolean {
  const { role } = capacityOf(box);
  if ((role !== "store" && role !== "broker") || box.kind === "object") return false;
  const hops = blueprint.routes.flatMap((route) => route.hops);
  const isUsed = ({ from, to, verb, attributes }: Hop): boolean =>
    from === box || (to === box && (verb === "read" || attributes.guard !== undefined));
  if (hops.some(isUsed)) return false;
  const isKeptElsewhere = (hop: Hop): boolean =>
    hops.some(
      ({ to, verb, name }) =>
        name === hop.name &&
        to !== box &&
        capacityOf(to).isDurable === true &&
        (verb === "read" || capacityOf(box).isDurable !== true),
    );
  const isNeeded = (hop: Hop, way: object): boolean => {
    const { isListed, loss, isMarker = false, shared } = blueprint.data(hop.name);
    if (hop.verb === "send") return Object.hasOwn(way, stepOf(hop));
    // A write that takes a lock, a token or a key reads too.
    if (isMarker || shared !== undefined || hop.attributes.key === "caller") return true;
    if (box.kind === "cache" && loss === "harmless") return true;
    return isListed && (loss === "never" || stepOf(hop) in way) && !isKeptElsewhere(hop);
  };
  return !blueprint.routes.some(({ hops: own, way }) =>
    own.some((hop) => hop.to === box && isNeeded(hop, way)),
  );
}

const STATED = new RegExp(String.raw`\s*\((${Object.keys(PURPOSES).join("|")})\)`, "i");

function rowOf(
  box: Box,
  { boxes }: DesignParts,
): { purpose: string | undefined; with: (purpose: Purpose) => string } | undefined {
  const { row, columns = [] } = readTableLines(boxes).find(({ line }) => line === box.line) ?? {};
  if (row === undefined) return undefined;
  const text = boxes.find(({ line }) => line === box.line)?.text ?? "";
  const cells = splitRow(text.trim().replace(/^\|?/, "|")) ?? [];
  const at = columns.indexOf("kind");
  const kind = box.isGuessed ? box.kind : row.kind.replace(STATED, "");
  return {
    purpose: STATED.exec(row.kind)?.[1]?.toLowerCase(),
    with: (purpose) => tableRow(cells.toSpliced(at, 1, `${kind} (${purpose})`)),
  };
}
