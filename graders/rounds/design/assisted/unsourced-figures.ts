import { SECONDS, unitMeanings } from "../../../designs/quantity/units.ts";
import { spokenQuestion } from "../probes/probe.ts";
import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { changeText } from "../speech.ts";
import { claimsIn } from "./claimed-figures.ts";
import { candidateText } from "./quotations.ts";

/** Not the digits in a name (S3, p99, 2PC, SHA-256) or on a clock (12:30). */
const FIGURE =
  /(?<![\w.]|\d[:,]|[A-Z]-)(\$?)(\d+(?:,\d{3})*(?:\.\d+)?)(?![.:]?\d)([ -]?)(%|[a-z]*)/gi;
/** "Which of those 3 boxes?" claims nothing about the design. */
const MAX_SMALL_COUNT = 10;

interface Reading {
  readonly kind: string;
  readonly value: number;
  /** The size of its unit. */
  readonly size: number;
}

/**
 * The figures in an interviewer's message that neither kata nor the candidate has given. Only values
 * and units are compared, so a real figure that is said about the wrong box passes.
 */
export function unsourcedFigures(session: Session, sheet: string, message: string): string[] {
  const sources = [
    sheet,
    session.system.prompt,
    ...session.events.map((event) => sourceText(session, event)),
  ].join("\n");
  const keyOf = ({ kind, value }: Reading): string => `${value.toPrecision(9)} ${kind}`;
  const known = new Set([...figuresIn(sources).values()].flat().map(keyOf));
  const isAllowed = (reading: Reading): boolean => {
    const { kind, value, size } = reading;
    const isSmallCount = kind === "count" && Number.isInteger(value) && value <= MAX_SMALL_COUNT;
    const isOnClock =
      kind === "duration" &&
      size >= SECONDS.minute &&
      value <= session.setup.minutes * SECONDS.minute;
    return isSmallCount || isOnClock || known.has(keyOf(reading));
  };
  return [...figuresIn(claimsIn(message))].flatMap(([text, readings]) =>
    readings.some(isAllowed) ? [] : text,
  );
}

function sourceText(session: Session, event: SessionEvent): string {
  switch (event.kind) {
    case "question":
      return event.answer;
    case "probe":
      return spokenQuestion(event.probe);
    case "follow-up":
      return event.ask;
    case "twist":
      return changeText(session);
    case "figure":
    case "remark":
    case "computed":
    case "hint":
      return event.text;
    default:
      return candidateText(event);
  }
}

/** Each figure as written, with what it can mean: "5 B" is five bytes or five billion. */
function figuresIn(text: string): Map<string, Reading[]> {
  const figures = new Map<string, Reading[]>();
  for (const [whole, dollar = "", digits = "", gap, word = ""] of text.matchAll(FIGURE)) {
    const read = (kind: string, size: number): Reading => ({
      kind: dollar === "" ? kind : "dollars",
      size,
      value: size * Number(digits.replaceAll(",", "")),
    });
    // "40 rps" repeats the "40" of "40 requests a second", and so does "40 daily".
    const readings = unitMeanings(word).map(({ kind, size }) =>
      kind === "rate" ? read("count", 1) : read(kind, size),
    );
    if (/^dollars?$/.test(word)) readings.push(read("dollars", 1));
    if (/^x$/i.test(word)) readings.push(read("count", 1));
    if (readings.length > 0) figures.set(whole, readings);
    else if (gap !== "" || word === "") figures.set(dollar + digits, [read("count", 1)]);
  }
  return figures;
}
