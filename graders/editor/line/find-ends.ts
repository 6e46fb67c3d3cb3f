import { splitLabel } from "../../designs/syntax/reader/split-label.ts";
import { actionIn, RESULT_NAME } from "../edit/step-words.ts";
import type { Box } from "../../designs/model/design.ts";
import { CAPACITIES } from "../../designs/problem/capacities.ts";
import { findName, includesName } from "../../designs/text/names.ts";
import { surroundingsOf } from "../../designs/syntax/drawing/surroundings.ts";
import { rowsIn } from "../edit/board-contents.ts";
import { isBroker, isClient, isLogic, isStore } from "../edit/box-roles.ts";
import {
  type Board,
  findBox,
  readBoard,
  readSheet,
} from "../../designs/syntax/board/read-board.ts";
import { dataOfSheet } from "../../designs/syntax/board/read-step-labels.ts";
import type { Arrow } from "../../designs/syntax/reader/arrow.ts";
import { readLabel } from "../../designs/syntax/reader/read-label.ts";
import type { ReadPart, Surroundings } from "../../designs/syntax/reader/reading.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import type { LineNote } from "./line-notes.ts";
import { boxesCalled, findNamedBoxes, type NamedBox, type Sentence } from "./named-boxes.ts";
import { dataAt, lineOf, type LinePlace } from "./step-line.ts";

/** The caller and the target of a typed line, and the label between them. */
export interface Ends {
  /** The caller. Undefined if the line names none, so that it comes from the edited step or from the drawn arrows. */
  readonly from: Box | undefined;
  readonly to: Box;
  readonly label: string;
  /** Mermaid's arrow, if the line has one. */
  readonly arrow: string;
  /** The operation that the label's verb usually means. Empty if the label has no verb. */
  readonly verb: string;
  /** Whether the label has no verb of its own, and so adds clauses to the edited step. */
  readonly isClause: boolean;
  readonly isReply: boolean;
  /** The words by which the label refers to boxes, such as "cache" for the only cache. */
  readonly boxWords: readonly string[];
}

/** The result if a line's boxes cannot be determined: the reason, and a rewritten line for each box that could be meant. */
export interface OpenEnds {
  readonly note: LineNote;
  readonly lines: readonly { readonly label: string; readonly line: string }[];
}

/** The boxes that a typed line names explicitly. */
interface WrittenEnds {
  readonly from: NamedBox | undefined;
  /** The box named after the arrow. A box that is named only in the label is in `sentence.objects` instead. */
  readonly to: NamedBox | undefined;
  readonly arrow: string;
  readonly label: string;
  readonly sentence: Sentence;
}

/** A line's ends, while its target is not known yet. */
type PartialEnds = Omit<Ends, "to">;

/** `Caller -> Target:`, with any of Mermaid's arrows. An arrow in the comment is only text, and so is SQL's `data->>'name'`. */
export const ARROW: RegExp =
  /^((?:(?!\/\/)[^:[<])*?) ?(--?>>?(?!>| ?')|--?\)|→) ?([^:]*?) ?(?:: ?|$)/;

/**
 * A placeholder for a new step's caller while its label is parsed. The real caller is
 * derived from the drawn arrows afterward.
 */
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

/** Finds a typed line's caller and target, from its arrow, its words, the data that it names, or the step being edited. */
export function findEnds(typed: string, place: LinePlace): Ends | OpenEnds {
  const written = readWrittenEnds(typed, place);
  const unclear = unclearName(written, place);
  if (unclear !== undefined) return unclear;

  const { to, label, sentence } = written;
  const own = ownEnds(place)?.to;
  const ends = partialEnds(written, own, place);
  const targets = to?.boxes ?? (ends.isClause && own ? [own] : targetsOf(sentence, ends, place));
  const [only, other] = targets;
  if (only !== undefined && other === undefined) return { ...ends, to: only };
  const lines = linesFor([{ name: ends.from?.name ?? "" }], targets, label);
  return to ? open("which-box", to.words, lines) : open("no-target", label, lines);
}

function readWrittenEnds(typed: string, place: LinePlace): WrittenEnds {
  const { boxes } = readBoard(place.text);
  const [head = "", caller = "", arrow = "", target = ""] = ARROW.exec(typed) ?? [];
  const afterArrow = typed.slice(head.length);
  const sentence = findNamedBoxes(afterArrow, boxes, dataAt(place));
  const named = (words: string): NamedBox | undefined =>
    words === "" ? undefined : { words, boxes: boxesCalled(words, boxes) };
  const label = caller === "" ? sentence.label : afterArrow;
  return { from: named(caller) ?? sentence.subject, to: named(target), arrow, label, sentence };
}

/** Refuses a line that names a box that does not exist, or whose caller's name fits several boxes. */
function unclearName(
  { from, to, label, sentence }: WrittenEnds,
  place: LinePlace,
): OpenEnds | undefined {
  const unknown = [from, to].find((it) => it?.boxes.length === 0);
  if (unknown !== undefined) return open("no-box", unknown.words, []);
  const isNewStep = typeof place.at === "number";
  if (isNewStep && !from && !to && sentence.unknownSubject !== "")
    return open("no-box", sentence.unknownSubject, []);
  if (from === undefined || from.boxes.length === 1) return undefined;
  return open("which-box", from.words, linesFor(from.boxes, [{ name: to?.words ?? "" }], label));
}

/**
 * Derives everything in `Ends` except the target.
 * @param own the edited step's target
 */
function partialEnds(
  { from, to, arrow, label, sentence }: WrittenEnds,
  own: Box | undefined,
  place: LinePlace,
): PartialEnds {
  const edited = typeof place.at === "number" ? undefined : place.at;
  const verb = sentence.unknownSubject === "" ? sentence.verb : undefined;
  const isToProvider = own?.kind === "external" && actionIn(label) !== "";
  const isNamedCode =
    RESULT_NAME.test(label) && splitLabel(label).statements[0]?.code !== undefined;
  const hasOwnAction =
    isToProvider ||
    isNamedCode ||
    (!label.startsWith("+") && (verb ?? sentence.subject) !== undefined);
  const staysAtTarget = to === undefined || to.boxes[0] === own || label === "";
  const isClause = edited !== undefined && !hasOwnAction && staysAtTarget;
  return {
    from: from?.boxes[0],
    label,
    arrow,
    verb: verb?.means ?? "",
    isClause,
    isReply: arrow === "-->>" || verb?.means === "reply" || (isClause && edited.isReply),
    boxWords: sentence.objects.map(({ words }) => words),
  };
}

/**
 * Returns the caller and target to assume while parsing the label. A missing caller defaults
 * to the edited step's, or to a generic server.
 */
export function arrowOf({ from, to }: Pick<Ends, "from" | "to">, place: LinePlace): Arrow {
  const own = ownEnds(place);
  return { from: from ?? (own?.to === to ? own.from : SOME_SERVER), to };
}

/**
 * Builds the context for parsing a typed line. Data names already on the board come first,
 * so that the line does not introduce a second spelling.
 */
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
    rowsIn(board, arrow.to.name),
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
  ends: PartialEnds,
  place: LinePlace,
): readonly Box[] {
  const board = readBoard(place.text);
  const own = ownEnds(place)?.to;
  const means = verb?.means === "begin" ? "write" : (verb?.means ?? "");
  const named = objects
    .flatMap(({ boxes }) => boxes)
    .filter((box) => !isAccess(means) || (!isClient(box) && box.kind !== "external"));
  if (named.length > 0) return preferOwn([...new Set(named)], own);
  if (ends.isReply) {
    const firstCaller = place.diagram.steps[0]?.from;
    return own ? [own] : board.boxes.filter(({ name }) => name === firstCaller);
  }
  const search = { from: ends.from, label: ends.label, means, own, board, place };
  return isAccess(means) ? targetsOfAccess(search) : targetsOfOperation(search);
}

/** A line that names no target, with the context from which to infer one. */
interface TargetSearch extends Pick<Ends, "from" | "label"> {
  /** The operation that the label's verb means. */
  readonly means: string;
  /** The edited step's target. */
  readonly own: Box | undefined;
  readonly board: Board;
  readonly place: LinePlace;
}

/** The targets of a read, a write or a delete: the boxes that hold its data, or else any store. */
function targetsOfAccess(search: TargetSearch): readonly Box[] {
  const { label, own, board, place } = search;
  const stores = board.boxes.filter(isStore);
  const editedStore = isAccess(lineOf(place).parts[0]?.verb) ? own : undefined;
  const store = editedStore ?? stores[0];
  const data = store && firstPartAt(store, search)?.data;
  const isNamed = (row: string): boolean =>
    data ? findName([row], data) !== undefined : includesName(label, row);
  // If a label names no data, the parser assumes the store's only data. Do not use that
  // assumption to pick a new step's target.
  const isDataAssumed = data && !own && !includesName(label, data);
  const holding = isDataAssumed ? [] : boxesHolding(isNamed, search);
  if (holding.length > 0) return preferOwn(holding, own);
  return editedStore ? [editedStore] : preferOwn(stores, own);
}

/**
 * Finds the possible targets of an operation other than a data access: the boxes that accept
 * the operation, or else the boxes that hold data named in the label.
 */
function targetsOfOperation(search: TargetSearch): readonly Box[] {
  const { label, means, own, board, place } = search;
  const oldVerb = lineOf(place).parts[0]?.verb;
  if (own && (means === oldVerb || means === "call" || means === "hold")) return [own];
  const fitting = board.boxes.filter(
    (box) => takes(box, means) && (means === "call" || firstPartAt(box, search)?.verb === means),
  );
  if (fitting.length > 0) return preferOwn(fitting, own);
  // No box accepts the operation. For example, "hold seats" does not open a connection. Use
  // the data that the label names to find the box.
  const holding = boxesHolding((row) => includesName(label, row), search);
  return preferOwn(holding, own);
}

/** The label's first operation, as it would be read if the line went to `to`. */
function firstPartAt(to: Box, { from, label, means, place }: TargetSearch): ReadPart | undefined {
  const caller = isLogic(to) && isAccess(means) ? (from ?? to) : from;
  const around = surroundingsAt(arrowOf({ from: caller, to }, place), false, place);
  return readLabel(label, around).parts[0];
}

function boxesHolding(isWanted: (row: string) => boolean, { board }: TargetSearch): Box[] {
  return board.boxes.filter(({ name }) => rowsIn(board, name).some(isWanted));
}

/** Narrows the boxes to the edited step's target, if that target is among them or if there are none. */
function preferOwn(boxes: readonly Box[], own: Box | undefined): readonly Box[] {
  return own && (boxes.length === 0 || boxes.includes(own)) ? [own] : boxes;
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
