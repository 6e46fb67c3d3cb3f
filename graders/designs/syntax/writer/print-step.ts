import type { Access, Script } from "../../model/statement.ts";
import { answerWords } from "../phrases/answer-phrases.ts";
import { PHRASES, WRITE_VERBS } from "../phrases/phrase-table.ts";
import { takeAllClauses, takeClauses } from "../phrases/take-clauses.ts";
import { TIMING } from "../phrases/timing-phrases.ts";
import { splitAtBrackets } from "../reader/brackets.ts";
import { PLAIN_CALL } from "./plain-verb.ts";
import { type ConditionPlace, takeValues } from "./print-values.ts";
import { readLabel } from "../reader/read-label.ts";
import { attributesOf } from "../reader/statement-attributes.ts";
import { usualSurroundings } from "../reader/usual-surroundings.ts";
import { isAccess } from "../reader/verb-table.ts";

export interface PrintedPart {
  /** Empty for a plain call. */
  readonly verb: string;
  readonly data: string;
  readonly attributes: ReadonlyMap<string, string>;
  /**
   * Whether the data has no table that the parser knows. A verb such as `update` is then not
   * enough for the parser to recognize the name.
   */
  readonly isNewData?: boolean;
  /** The statement that the attributes come from. It has the values that they only know as `?`. */
  readonly statement?: Access | Script | undefined;
  readonly check?: string | undefined;
}

export interface PrintedStep {
  readonly parts: readonly PrintedPart[];
  readonly timing?: ReadonlyMap<string, string>;
  readonly comment?: string;
}

const NO_ROW_CHANGED = PHRASES.filter(({ text }) => text.endsWith("if no row changed"));

/** Prints a step's label in readable form. Parsing the label gives the same step again. */
export function printStep({ parts, timing = new Map(), comment = "" }: PrintedStep): string {
  const clauses = takeClauses(new Map(timing), TIMING).join(", ");
  const label = parts.map((part, at) => printPart(part, at === 0 ? clauses : "")).join(" + ");
  // At a CDN and inside a server, phrases alone would not say that the step is a plain call.
  return withComment(parts[0]?.verb === "" ? `call ${label}`.trim() : label, comment);
}

/**
 * Appends a comment to a label. Bracketed attributes are parsed even after `//`, so if the
 * comment has any, empty brackets are put before it.
 */
export function withComment(label: string, comment: string): string {
  const words = label || PLAIN_CALL;
  if (comment === "") return words;
  const needsBrackets = !words.endsWith("]") && splitAtBrackets(comment).pairs !== undefined;
  return `${words}${needsBrackets ? " []" : ""} // ${comment}`;
}

/**
 * Prints one operation: `update drivers set status = 'busy' where status = 'free'`. If phrases would not parse
 * back to the same operation, each attribute is printed as an answer.
 * @param further more clauses, to print at the end
 */
export function printPart(part: PrintedPart, further = ""): string {
  const places: ConditionPlace[] = part.attributes.has("if") ? ["where", "clause"] : ["clause"];
  const place = places.find((it) => readsBack(inWords(part, it, ""), part));
  if (place !== undefined) return inWords(part, place, further);
  if (part.statement !== undefined) return printPart({ ...part, statement: undefined }, further);
  const answers = [...part.attributes].map((it) => answerWords(...it));
  return [`${part.verb} ${part.data}`.trim(), ...answers, part.check, further]
    .filter(Boolean)
    .join(", ");
}

/**
 * Prints attributes and timing as clauses that can follow any statement.
 * @param all all attributes of that statement
 */
export function printClauses(
  attributes: ReadonlyMap<string, string>,
  all: ReadonlyMap<string, string>,
): string[] {
  const left = new Map(attributes);
  const timing = takeClauses(left, TIMING);
  return [...takeValues("write", left, "clause"), ...takeOthers(left, all), ...timing];
}

function takeOthers(left: Map<string, string>, all: ReadonlyMap<string, string>): string[] {
  const isConditional = all.has("where") || ["state", "version"].includes(all.get("guard") ?? "");
  const conflict = isConditional && !all.has("key") ? takeClauses(left, NO_ROW_CHANGED) : [];
  return [...takeClauses(left), ...conflict, ...takeAllClauses(left)];
}

function inWords(part: PrintedPart, place: ConditionPlace, further: string): string {
  const { verb, data } = part;
  const left = new Map(part.attributes);
  const operation = [takeVerb(part, left), data].filter(Boolean);
  const values = isAccess(verb) ? takeValues(verb, left, place, part.statement) : [];
  // `retry if no row changed` already says what follows a conflict.
  if (/\brows?\b/.test(part.check ?? "")) left.delete("onConflict");
  const clauses = takeOthers(left, part.attributes);
  const start = [...operation, ...values].join(" ");
  const separator = values.length > 0 || clauses.length === 0 ? ", " : " ";
  const words = [start, [...clauses, part.check, further].filter(Boolean).join(", ")]
    .filter(Boolean)
    .join(separator);
  return start === "" ? words.replace(/^and /, "") : words;
}

/**
 * Returns the verb to print. A write gets a verb that also states its mode, such as
 * `upsert`, and `mode` is then removed from `left`.
 */
function takeVerb({ verb, isNewData = false }: PrintedPart, left: Map<string, string>): string {
  const [modeVerb] = [...WRITE_VERBS].find(([, mode]) => mode === left.get("mode")) ?? [];
  if (verb !== "write" || modeVerb === undefined || (isNewData && left.size === 1)) return verb;
  // Leave `mode` in `left` here, because the phrase "only if absent" needs both `guard` and `mode`.
  const isAbsent = modeVerb === "insert" && left.get("guard") === "unique" && !left.has("column");
  if (!isAbsent) left.delete("mode");
  return modeVerb;
}

function readsBack(label: string, { verb, data, attributes, isNewData }: PrintedPart): boolean {
  const around = usualSurroundings(verb, isNewData ? [] : [data]);
  const { parts, ambiguities, timing } = readLabel(label, around);
  const [read] = parts;
  if (read === undefined || parts.length > 1 || ambiguities.length + timing.size > 0) return false;
  if (isAccess(verb) && read.data !== data) return false;
  // A condition may imply a guard that nobody has stated.
  const isDerived = (name: string): boolean =>
    ["guard", "column"].includes(name) &&
    read.statement !== undefined &&
    attributesOf(read.statement).guard === "state";
  return (
    read.attributes.keys().every((name) => attributes.has(name) || isDerived(name)) &&
    [...attributes].every(([name, value]) => read.attributes.get(name) === value)
  );
}
