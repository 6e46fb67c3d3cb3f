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

const UNITS: readonly (readonly [spelling: RegExp, kind: string, factor: number])[] = [
  [/^(?:x|[qrt]ps)$/i, "count", 1],
  [/^(?:k|thousand)$/i, "count", 1e3],
  [/^(?:M|million)$/, "count", 1e6],
  [/^(?:B|billion)$/, "count", 1e9],
  [/^(?:%|percent)$/, "percent", 1],
  [/^dollars?$/, "dollars", 1],
  [/^(?:ms|milliseconds?)$/, "ms", 1],
  [/^(?:s|secs?|seconds?)$/, "ms", 1e3],
  [/^(?:m|mins?|minutes?)$/, "minutes", 1],
  [/^(?:h|hours?)$/, "minutes", 60],
  [/^(?:d|days?)$/, "minutes", 1440],
  [/^mbps$/i, "bits", 1e6],
  [/^gbps$/i, "bits", 1e9],
  [/^(?:B|bytes?)$/, "bytes", 1],
  [/^(?:ki?b|kilobytes?)$/i, "bytes", 1e3],
  [/^(?:mi?b|megabytes?)$/i, "bytes", 1e6],
  [/^(?:gi?b|gigabytes?)$/i, "bytes", 1e9],
  [/^(?:ti?b|terabytes?)$/i, "bytes", 1e12],
  [/^(?:pi?b|petabytes?)$/i, "bytes", 1e15],
];

interface Reading {
  readonly kind: string;
  readonly value: number;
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
    const { kind, value } = reading;
    const isSmallCount = kind === "count" && Number.isInteger(value) && value <= MAX_SMALL_COUNT;
    const isOnClock = kind === "minutes" && value <= session.setup.minutes;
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
    const read = (kind: string, factor: number): Reading => ({
      kind: dollar === "" ? kind : "dollars",
      value: factor * Number(digits.replaceAll(",", "")),
    });
    const units = UNITS.filter(([spelling]) => spelling.test(word));
    if (units.length > 0)
      figures.set(
        whole,
        units.map(([, kind, factor]) => read(kind, factor)),
      );
    else if (gap !== "" || word === "") figures.set(dollar + digits, [read("count", 1)]);
  }
  return figures;
}
