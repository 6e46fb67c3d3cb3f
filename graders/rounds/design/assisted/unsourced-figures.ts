import { SECONDS, unitMeanings } from "../../../designs/quantity/units.ts";
import { notationOf } from "../../../designs/render/notation.ts";
import { spokenQuestion } from "../probes/probe.ts";
import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { changeText } from "../speech.ts";
import { claimsIn } from "./claimed-figures.ts";
import { candidateText } from "./quotations.ts";

/** Matches a number and its unit, but not the digits in a name (S3, p99, 2PC, SHA-256) or a time (12:30). */
const FIGURE =
  /(?<![\w.]|\d[:,]|[A-Z]-)(\$?)(\d+(?:,\d{3})*(?:\.\d+)?)(?![.:]?\d)([ -]?)(%|[a-z]*)/gi;
/** Matches amounts such as "1.5K dollars", to rewrite them as "$1.5K". */
const SCALED_DOLLARS = /(?<![\w$.,])(\d[\d.,]* ?(?:k|m|thousand|million)) (?:dollars|USD)\b/gi;
/** Counts up to this need no source, as in "Which of those 3 boxes?". */
const MAX_SMALL_COUNT = 10;

interface Reading {
  readonly kind: string;
  readonly value: number;
  /** The unit's multiplier, such as 60 for minutes. */
  readonly size: number;
}

/**
 * The numbers in an interviewer's message that neither kata nor the candidate gave. Only values and units are
 * compared, so a real number attributed to the wrong box passes.
 */
export function unsourcedFigures(session: Session, sheet: string, message: string): string[] {
  const sources = [
    sheet,
    // The notation guide includes the table of machine capacities.
    notationOf(),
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
      return [spokenQuestion(event.probe), ...(event.probe.points ?? [])].join("\n");
    case "follow-up":
      return event.ask;
    case "twist":
      return changeText(session);
    case "figure":
    case "closed":
    case "remark":
    case "computed":
    case "hint":
      return event.text;
    default:
      return candidateText(event);
  }
}

/** Maps each number as written to its possible meanings: "5 B" is five bytes or five billion. */
function figuresIn(text: string): Map<string, Reading[]> {
  const figures = new Map<string, Reading[]>();
  const plain = text.replace(SCALED_DOLLARS, "$$$1");
  for (const [whole, dollar = "", digits = "", gap, word = ""] of plain.matchAll(FIGURE)) {
    const read = (kind: string, size: number): Reading => ({
      kind: dollar === "" ? kind : "dollars",
      size,
      value: size * Number(digits.replaceAll(",", "")),
    });
    // Treat a rate as a plain count, so that "40 rps" and "40 daily" both match "40 requests a second".
    const readings = unitMeanings(word).map(({ kind, size }) =>
      kind === "rate" ? read("count", 1) : read(kind === "bandwidth" ? "bytes" : kind, size),
    );
    if (/^dollars?$/.test(word)) readings.push(read("dollars", 1));
    if (/^cents?$/.test(word)) readings.push(read("dollars", 0.01));
    if (/^x$/i.test(word)) readings.push(read("count", 1));
    if (readings.length > 0) figures.set(whole, readings);
    else if (gap !== "" || word === "") figures.set(dollar + digits, [read("count", 1)]);
  }
  return figures;
}
