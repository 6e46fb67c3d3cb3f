import { findName } from "../../text/names.ts";
import { guessKind } from "../drawing/guess-kind.ts";
import { takeClauses } from "../phrases/take-clauses.ts";
import { parseMessage, printMessage } from "../drawing/step-label.ts";
import { isAccess } from "../reader/verb-table.ts";
import { needsOperation, operationsAt } from "../reader/arrow.ts";
import { typedSteps } from "../drawing/typed-steps.ts";
import { rowsIn } from "../edit/board-contents.ts";
import { isStore } from "../edit/box-roles.ts";
import { addBox, nameProblem } from "../edit/edit-boxes.ts";
import { addRows } from "../edit/edit-rows.ts";
import { changeStep, removeStep } from "../edit/edit-steps.ts";
import { findTable } from "../edit/edit-tables.ts";
import { lostOf } from "../edit/keep-drawing.ts";
import { dropAbandonedArrows } from "../edit/abandoned-arrows.ts";
import { diagramNow, readBoard, type Step } from "../edit/read-board.ts";
import { findPhrases } from "../phrases/find-phrases.ts";
import { PHRASES } from "../phrases/phrase-table.ts";
import { setHeld } from "../trace/edit-calls.ts";
import { addColumn, addParameter, storedIds } from "./own-names.ts";
import { boxNamed, placeStep, reachCaller, targetsOf } from "./place-step.ts";
import { readLine, type TypedLine } from "./read-line.ts";
import { dataAt } from "./read-operation.ts";
import { lineOf, type LinePlace, printLine } from "./step-line.ts";
import { setTiming, timingOf } from "./timing.ts";
import { TIMING } from "../phrases/timing-phrases.ts";

/** Why a line cannot be applied, or what it changes besides its step. */
export interface LineNote {
  readonly rule:
    | "unread"
    | "no-target"
    | "no-caller"
    | "impossible"
    | "comment"
    | "not-at-delivery"
    | "left-out"
    | "default"
    | "unchanged"
    | "new-step"
    | "removed"
    | "joined"
    | "no-operation"
    | "new-hop"
    | "new-box"
    | "new-data"
    | "new-column"
    | "new-unique"
    | "new-parameter";
  readonly params: { readonly name: string; readonly owner?: string };
}

export interface AppliedLine {
  /** The changed sheet with the line's step. Undefined if the line cannot be applied. */
  readonly result?: StepPlace;
  readonly notes: readonly LineNote[];
}

type StepPlace = LinePlace & { readonly at: Step };

/** Writes a line into the sheet. Attributes are stored in brackets, which every edition reads. A line with unknown words removes no attribute. */
export function applyLine(typed: string, start: LinePlace, hasLostWords = false): AppliedLine {
  const line = readLine(typed, start, hasLostWords || readLine(typed, start).unread.length > 0);
  const notes: LineNote[] = [];
  const unread = line.unread.map(({ words }) => words).join(", ");
  const isTermFor = (verb: string): boolean =>
    findPhrases(unread, { verb, data: "" }, [], [...PHRASES, ...TIMING]).some((it) => it.hasTerm);
  if (line.parts[0]?.verb === "deliver" && isTermFor("call") && !isTermFor("deliver"))
    return refusal("not-at-delivery", unread);
  if (unread !== "" && !isFreeText(line, start)) return refusal("unread", unread);
  let { text } = start;
  for (const name of [line.from, line.to]) {
    if (name === undefined || boxNamed(text, name)) continue;
    if (!typed.includes(":") || nameProblem(text, "", name)) return refusal("unread", name);
    text = addBox(text, name, guessKind(name) ?? "worker");
    notes.push({ rule: "new-box", params: { name } });
  }
  const place =
    typeof start.at === "number"
      ? { ...start, text, diagram: diagramNow(text, start.diagram) }
      : placeIn(text, start, start.diagram.steps.indexOf(start.at));
  const [target, ...others] = targetsOf(line, place);
  if (
    typeof place.at === "number" &&
    unread === "" &&
    line.parts[0]?.verb === "" &&
    (line.to === undefined || (target && isStore(target)))
  )
    return refusal("no-operation", "");
  if (target === undefined || others.length > 0) return refusal("no-target", "");
  const placed = placeStep(line, place, target);
  if (placed === undefined || placed.index < 0) return refusal("no-caller", target.name);
  const reached = line.from === undefined ? placed : reachCaller(placed, place);
  let result = placeIn(reached.text, place, reached.index);
  const hopCount =
    result.diagram.steps.length - place.diagram.steps.length - Number(typeof place.at === "number");
  for (const { from, to } of result.diagram.steps.slice(reached.index - hopCount, reached.index))
    notes.push({ rule: "new-hop", params: { name: to, owner: from } });
  result = withJoinedWrites(line, result, notes);
  const labeled = withLabel(line, result, unread);
  if (labeled === undefined)
    return unread ? refusal("unread", unread) : refusal("impossible", printLine(line));
  result = samePlace(labeled, result);
  if (line.parts[0]?.attributes.has("browser")) result = withoutReplyTtl(result);

  const old = lineOf(start);
  for (const name of new Set([...old.timing.keys(), ...line.timing.keys()])) {
    const { diagram, at, dialect } = result;
    const value = line.timing.get(name);
    if (value === old.timing.get(name) || value === timingOf(diagram, at, dialect).get(name))
      continue;
    const changed = setTiming(result.text, diagram, at, [name, value], dialect);
    if (changed === result.text && name !== "every")
      return refusal(
        "impossible",
        takeClauses(new Map([[name, value ?? old.timing.get(name) ?? ""]]), TIMING).join(),
      );
    result = samePlace(changed, result);
  }
  const comment = line.comment ?? (start.dialect.parse(unread) && unread);
  if (comment) notes.push({ rule: "comment", params: { name: comment } });
  notes.push(...differences(start, result));
  const newNames = line.names.filter(
    ({ words, part }) =>
      !old.parts.some(
        (it) => it.data === part.data && printLine({ ...old, parts: [it] }).includes(words),
      ),
  );
  text = dropAbandonedArrows(start.text, withNames(newNames, result, notes));
  return { result: samePlace(withTablesKept(text, start), result), notes };
}

/** Keeps a table in its box after the edited step, which was its last, has stopped using it. */
function withTablesKept(text: string, start: LinePlace): string {
  if (typeof start.at === "number") return text;
  const lost = lostOf(dataAt(start), dataAt({ ...start, text })).filter((it) =>
    findTable(text, it),
  );
  return addRows(text, start.at.to, lost, start.dialect);
}

/** The data that an edit adds to the step's target, and the phrases that it removes from the step. */
function differences(before: LinePlace, after: StepPlace): LineNote[] {
  const notes: LineNote[] = [];
  const [old, now, owner] = [lineOf(before), lineOf(after), after.at.to];
  const rows = rowsIn(readBoard(before.text), owner, before.dialect);
  for (const { verb, data: name } of now.parts)
    if (isAccess(verb) && !rows.includes(name))
      notes.push({ rule: "new-data", params: { name, owner } });
  for (const { verb, data } of old.parts)
    if (verb !== "" && data !== "" && now.parts.every((it) => it.data !== data))
      notes.push({ rule: "removed", params: { name: `${verb} ${data}` } });
  const clauses = old.parts.flatMap(({ attributes }) => takeClauses(new Map(attributes)));
  for (const name of [...clauses, ...takeClauses(new Map(old.timing), TIMING)])
    if (printLine(old).includes(name) && !printLine(now).includes(name))
      notes.push({ rule: "removed", params: { name } });
  const { at } = before;
  if (
    typeof at !== "number" &&
    at.from === after.at.from &&
    at.to === owner &&
    printLine(old) === printLine(now)
  )
    notes.push({ rule: "unchanged", params: { name: "" } });
  return notes;
}

/** The TTL of a call's response would override what the call says about browser caching. */
function withoutReplyTtl(place: StepPlace): StepPlace {
  const { text, diagram, at } = place;
  const reply = diagram.steps.find((it) => it.isReply && it.to === at.from && it.line > at.line);
  if (!reply?.text.includes("ttl=")) return place;
  return samePlace(changeStep(text, diagram, reply, { text: "reply" }), place);
}

function refusal(rule: LineNote["rule"], name: string): AppliedLine {
  return { notes: [{ rule, params: { name } }] };
}

function placeIn(text: string, place: LinePlace, index: number): StepPlace {
  const diagram = diagramNow(text, place.diagram);
  return { ...place, text, diagram, at: diagram.steps[index] as Step };
}

/** Finds a step again after an edit that added or removed at most a reply. */
function samePlace(text: string, place: StepPlace): StepPlace {
  const isAlike = ({ isReply }: Step): boolean => isReply === place.at.isReply;
  const diagram = diagramNow(text, place.diagram);
  const at = diagram.steps.filter(isAlike)[place.diagram.steps.filter(isAlike).indexOf(place.at)];
  return { ...place, text, diagram, at: at ?? place.at };
}

/** Whether the unknown words are only a label, as in `API -> Matcher: find a driver`. The oldest format has only labels. */
function isFreeText({ to, unread }: TypedLine, { dialect }: LinePlace): boolean {
  const isLabel = ({ words, part }: TypedLine["unread"][number]): boolean =>
    !/[[<]/.test(words) &&
    !isAccess(part.verb) &&
    !findPhrases(words, { verb: part.verb || "call", data: "" }, []).some(({ hasTerm }) => hasTerm);
  return dialect.parse("") === undefined || (to !== undefined && unread.every(isLabel));
}

/** Writes the step's message. Undefined if its two boxes cannot do these operations. */
function withLabel(line: TypedLine, place: StepPlace, freeText: string): string | undefined {
  const { text, diagram, at: step, dialect } = place;
  const [from, to] = [boxNamed(text, step.from), boxNamed(text, step.to)];
  if (from === undefined || to === undefined) return undefined;
  if (dialect.parse("") === undefined) {
    const label = `${printLine({ ...line, timing: new Map() })} ${freeText}`.trim();
    return changeStep(text, diagram, step, { text: dialect.spell(label, to) });
  }
  const [old, oldVerb] = [parseMessage(step.text), lineOf(place).parts[0]?.verb];
  const parts = [];
  for (const { verb, data, attributes } of line.parts) {
    const isPlain = verb === "reply" || (verb === "call" && !needsOperation({ from, to }));
    const isKept = data === "" && (verb === "" || (verb === oldVerb && to.kind !== "external"));
    const isPossible = verb === "" || operationsAt({ from, to }).some((it) => it === verb);
    if (!isPossible && !isKept && (!isPlain || (verb === "reply") !== step.isReply))
      return undefined;
    const words = isKept ? (old.parts[0]?.words ?? "") : isPlain ? "" : `${verb} ${data}`.trim();
    parts.push({ words, pairs: attributes.size > 0 || words === "" ? [...attributes] : undefined });
  }
  const message = { parts, comment: line.comment ?? (freeText || old.comment) };
  if (
    oldVerb !== "" &&
    !step.isReply &&
    typedSteps({ from, to }, message, place.subject.task) === undefined
  )
    return undefined;
  if (parts[0]?.words === "" && freeText !== "" && needsOperation({ from, to })) return undefined;
  const isHeld = parts[0]?.words.startsWith("hold") === true;
  const held =
    isHeld === (oldVerb === "hold") ? text : setHeld(text, diagram, step, isHeld, dialect);
  return changeStep(held, diagram, step, { text: printMessage(message) });
}

/** Removes the separate steps whose writes the line takes into its transaction, and gives the line their attributes. */
function withJoinedWrites({ parts }: TypedLine, start: StepPlace, notes: LineNote[]): StepPlace {
  let place = start;
  for (const { verb, data, attributes } of parts) {
    if (parts.length < 2 || verb === "read" || lineOf(start).parts.some((it) => it.data === data))
      continue;
    const { text, diagram, at } = place;
    for (const step of diagram.steps.filter(
      (it) =>
        it.from === at.from &&
        it.to === at.to &&
        JSON.stringify(it.frames) === JSON.stringify(at.frames),
    )) {
      const [other, ...more] = lineOf({ ...place, at: step }).parts;
      if (other?.verb !== verb || other.data !== data || more.length > 0) continue;
      for (const [name, value] of other.attributes)
        if (!attributes.has(name) && name !== "commit") attributes.set(name, value);
      place = placeIn(
        removeStep(text, step),
        place,
        diagram.steps.filter((it) => it !== step).indexOf(at),
      );
      notes.push({ rule: "joined", params: { name: `${verb} ${data}` } });
      break;
    }
  }
  return place;
}

/** Adds the columns and API parameters that the phrases name and the sheet lacks. */
function withNames(names: TypedLine["names"], place: StepPlace, notes: LineNote[]): string {
  let { text } = place;
  for (const { name, pairs, part } of names) {
    const change = (rule: LineNote["rule"], changed: string): void => {
      if (changed !== text) notes.push({ rule, params: { name, owner: part.data } });
      text = changed;
    };
    const { key, guard, param } = Object.fromEntries(pairs);
    const isUnique = key !== undefined || guard === "unique";
    const isOwnId = findName([`${part.data} id`], name) && findName(storedIds(text), name);
    const isSent =
      key === "caller" || (key !== undefined && !findName(["id", ...storedIds(text)], name));
    if (param !== undefined || isSent)
      change("new-parameter", addParameter({ ...place, text }, name));
    if ((key ?? guard) !== undefined && isAccess(part.verb) && !isOwnId)
      change(isUnique ? "new-unique" : "new-column", addColumn(text, part.data, name, isUnique));
  }
  return text;
}
