import type { Box } from "../../design/design.ts";
import { CAPACITIES } from "../../task/capacities.ts";
import { findName, includesName } from "../../text/names.ts";
import { surroundingsOf } from "../drawing/surroundings.ts";
import { rowsIn } from "../edit/board-contents.ts";
import { isBroker, isClient, isLogic, isStore } from "../edit/box-roles.ts";
import { findBox, readBoard, readSheet } from "../edit/read-board.ts";
import { dataOfSheet } from "../edit/read-step-labels.ts";
import type { Arrow } from "../reader/arrow.ts";
import { readLabel } from "../reader/read-label.ts";
import type { Surroundings } from "../reader/reading.ts";
import { isAccess } from "../reader/verb-table.ts";
import type { LineNote } from "./line-notes.ts";
import { boxesCalled, findNamedBoxes, type NamedBox, type Sentence } from "./named-boxes.ts";
import { dataAt, lineOf, type LinePlace } from "./step-line.ts";

/** A line's two boxes, and the label to read between them. */
export interface Ends {
  /** Undefined if the line leaves the caller to the step or the drawing. */
  readonly from: Box | undefined;
  readonly to: Box;
  readonly label: string;
  /** Mermaid's arrow, if the line has one. */
  readonly arrow: string;
  /** What the label's verb usually means. Empty if it has none. */
  readonly verb: string;
  /** Whether the label has no verb of its own, and so adds clauses to the edited step. */
  readonly isClause: boolean;
  readonly isReply: boolean;
  /** How the label names boxes, such as "cache" for the only cache. */
  readonly boxWords: readonly string[];
}

/** Why a line's boxes are not known, with the line for each box that fits. */
export interface OpenEnds {
  readonly note: LineNote;
  readonly lines: readonly { readonly label: string; readonly line: string }[];
}

/** `Caller -> Target:`, with any of Mermaid's arrows. An arrow in the comment is only text. */
export const ARROW: RegExp = /^((?:(?!\/\/)[^:[<])*?) ?(--?>>?|--?\)|→) ?([^:]*?) ?(?:: ?|$)/;

/** Stands in for the caller of a new step, which the drawing decides after the label is read. */
const SOME_SERVER: Box = {
  name: "",
  kind: "service",
  capacity: CAPACITIES.service,
  line: 0,
  isGuessed: false,
  shards: undefined,
  copies: undefined,
  shardKey: "",
};

/** Finds a line's boxes: in its arrow, in its words, by the data that it names, or at the edited step. */
export function findEnds(typed: string, place: LinePlace): Ends | OpenEnds {
  const { boxes } = readBoard(place.text);
  const [head = "", caller = "", arrow = "", target = ""] = ARROW.exec(typed) ?? [];
  const sentence = findNamedBoxes(typed.slice(head.length), boxes, dataAt(place));
  const named = (words: string): NamedBox | undefined =>
    words === "" ? undefined : { words, boxes: boxesCalled(words, boxes) };
  const [from, to] = [named(caller) ?? sentence.subject, named(target)];
  const label = caller === "" ? sentence.label : typed.slice(head.length);
  const isNew = typeof place.at === "number";
  const hasVerb = sentence.verb !== undefined && sentence.unknownSubject === "";
  const unknown = [from, to].find((it) => it?.boxes.length === 0)?.words;
  if (unknown !== undefined) return open("no-box", unknown, []);
  if (isNew && !from && !to && sentence.unknownSubject !== "")
    return open("no-box", sentence.unknownSubject, []);
  if (from !== undefined && from.boxes.length > 1)
    return open("which-box", from.words, linesFor(from.boxes, [{ name: target }], label));

  const own = ownEnds(place)?.to;
  const staysAtTarget = to === undefined || to.boxes[0] === own || label === "";
  const isClause = !isNew && !hasVerb && sentence.subject === undefined && staysAtTarget;
  const isReply =
    arrow === "-->>" ||
    (hasVerb && sentence.verb?.means === "reply") ||
    (isClause && typeof place.at !== "number" && place.at.isReply);
  const ends = {
    from: from?.boxes[0],
    label,
    arrow,
    verb: hasVerb ? (sentence.verb?.means ?? "") : "",
    isClause,
    isReply,
    boxWords: sentence.objects.map(({ words }) => words),
  };
  const targets = to?.boxes ?? (isClause && own ? [own] : targetsOf(sentence, ends, place));
  const [only, other] = targets;
  if (only !== undefined && other === undefined) return { ...ends, to: only };
  const lines = linesFor([{ name: ends.from?.name ?? "" }], targets, label);
  return to ? open("which-box", to.words, lines) : open("no-target", label, lines);
}

/** The two boxes between which the label is read. */
export function arrowOf({ from, to }: Pick<Ends, "from" | "to">, place: LinePlace): Arrow {
  const own = ownEnds(place);
  return { from: from ?? (own?.to === to ? own.from : SOME_SERVER), to };
}

/** What the reader needs to know about a line. The board's names come first, so that a line adds no second spelling. */
export function surroundingsAt(arrow: Arrow, isReply: boolean, place: LinePlace): Surroundings {
  const { board, worksheet } = readSheet(place.text);
  const { task } = place.subject;
  const known = dataOfSheet(worksheet, task);
  const onBoard = dataAt(place).map((name) => ({
    name,
    columns: known.find((it) => findName([it.name], name))?.columns ?? [],
  }));
  return surroundingsOf(
    { ...arrow, arrow: isReply ? "dotted" : "solid" },
    [...onBoard, ...known],
    rowsIn(board, arrow.to.name, place.dialect),
    task,
  );
}

function ownEnds({ text, at }: LinePlace): Arrow | undefined {
  if (typeof at === "number") return undefined;
  const [from, to] = [at.from, at.to].map((name) => findBox(readBoard(text), name));
  return from && to && { from, to };
}

/** The boxes that a line without a target may go to. The edited step's target wins if it fits. */
function targetsOf(
  { verb, objects }: Sentence,
  { from, label, isReply }: Omit<Ends, "to">,
  place: LinePlace,
): readonly Box[] {
  const { text, diagram, dialect } = place;
  const board = readBoard(text);
  const own = ownEnds(place)?.to;
  const means = verb?.means === "begin" ? "write" : (verb?.means ?? "");
  const preferOwn = (boxes: readonly Box[]): readonly Box[] =>
    own && (boxes.length === 0 || boxes.includes(own)) ? [own] : boxes;
  const named = objects
    .flatMap(({ boxes }) => boxes)
    .filter((box) => !isAccess(means) || (!isClient(box) && box.kind !== "external"));
  if (named.length > 0) return preferOwn([...new Set(named)]);
  if (isReply) return own ? [own] : board.boxes.filter((it) => it.name === diagram.steps[0]?.from);

  const partAt = (to: Box): { verb: string; data: string } | undefined => {
    const caller = isLogic(to) && isAccess(means) ? (from ?? to) : from;
    const around = surroundingsAt(arrowOf({ from: caller, to }, place), false, place);
    return readLabel(label, around).parts[0];
  };
  const holders = (isNamed: (row: string) => boolean): Box[] =>
    board.boxes.filter(({ name }) => rowsIn(board, name, dialect).some(isNamed));
  const oldVerb = lineOf(place).parts[0]?.verb;
  const stores = board.boxes.filter(isStore);
  if (isAccess(means)) {
    const store = own && isAccess(oldVerb) ? own : stores[0];
    const data = store && partAt(store)?.data;
    // A store's only data is also the reading of a label that names none.
    const isNamed = (row: string): boolean =>
      data ? findName([row], data) !== undefined : includesName(label, row);
    const holding = data && !own && !includesName(label, data) ? [] : holders(isNamed);
    if (holding.length > 0) return preferOwn(holding);
    return own && isAccess(oldVerb) ? [own] : preferOwn(stores);
  }
  if (own && (means === oldVerb || means === "call" || means === "hold")) return [own];
  // "Hold seats" opens no connection, so only its data can tell its box.
  const fitting = board.boxes.filter(
    (box) => takes(box, means) && (means === "call" || partAt(box)?.verb === means),
  );
  return preferOwn(fitting.length > 0 ? fitting : holders((row) => includesName(label, row)));
}

function takes(box: Box, operation: string): boolean {
  if (["send", "relay", "ack"].includes(operation)) return isBroker(box);
  if (operation === "push") return isClient(box);
  if (operation === "call") return isLogic(box) || box.kind === "external";
  return isLogic(box) && operation !== "";
}

function linesFor(
  callers: readonly Pick<Box, "name">[],
  targets: readonly Pick<Box, "name">[],
  label: string,
): OpenEnds["lines"] {
  return callers.flatMap((from) =>
    targets.map((to) => ({
      label: `${from.name} → ${to.name}`.trim(),
      line: `${from.name} -> ${to.name}: ${label}`.trim(),
    })),
  );
}

function open(rule: LineNote["rule"], name: string, lines: OpenEnds["lines"]): OpenEnds {
  return { note: { rule, params: { name } }, lines };
}
