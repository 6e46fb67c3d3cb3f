import { z } from "zod";
import { REGIONAL_BOX_COLUMNS } from "../../designs/syntax/drawing/box-columns.ts";
import { memoized } from "../../designs/text/memoized.ts";
import { appendLine } from "../../files/append-line.ts";
import { cannotWrite, describeFileError } from "../../files/describe-file-error.ts";
import { readInput } from "../../files/read-input.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import { lastingKey } from "./probes/lasting-key.ts";
import { TOPICS } from "./probes/probe.ts";
import {
  CONCERN_KINDS,
  INTERVIEWERS,
  LEVELS,
  OUTCOMES,
  ROLES,
  SNAPSHOTS,
  SPEAKERS,
  type SessionEvent,
} from "./session-event.ts";
import { TEXT_PARTS } from "./text-parts.ts";

/** Enough for a year of interviews, whose logs `kata status` reads several times. */
const MAX_KNOWN_LOGS = 100;

const eventsIn = memoized((log) => log.split("\n").flatMap(parseEvent), MAX_KNOWN_LOGS);

type Started = SessionEvent & { readonly kind: "started" };

/**
 * Appends an event as one line and flushes it to disk, so that it survives a crash.
 * @throws KataError `cannot-write`
 */
export function appendSessionEvent(file: string, event: SessionEvent): void {
  try {
    appendLine(file, JSON.stringify(event));
  } catch (error) {
    throw cannotWrite(file, error);
  }
}

/**
 * The events in a log. A line truncated by a crash is skipped.
 * @throws KataError `session-unreadable`
 */
export function readSessionLog(file: string): readonly [Started, ...SessionEvent[]] {
  let log: string;
  try {
    log = readInput(file, MAX_BYTES.state).toString();
  } catch (error) {
    const why =
      (error as NodeJS.ErrnoException).code === "ENOENT"
        ? "it does not exist"
        : describeFileError(error);
    throw new KataError("session-unreadable", { file, why }, error);
  }
  const [first, ...rest] = eventsIn(log);
  if (first?.kind !== "started") {
    throw new KataError("session-unreadable", { file, why: "it is not an interview log" });
  }
  return [first, ...rest];
}

const text = z.string();
const section = { id: text };
const offers = z.array(text).optional();
const figures = z.array(text).optional();
const entry = z.union([
  z.object({ part: z.enum([...TEXT_PARTS, "passage"]), text, replaces: text }),
  z.object({
    part: z.literal("box"),
    box: text,
    column: z.enum(REGIONAL_BOX_COLUMNS),
    text,
    replaces: text,
  }),
]);
const placing = { entries: z.array(entry), text };
const setup = z.object({
  system: text,
  version: z.int(),
  minutes: z.number().positive(),
  level: z.enum(LEVELS),
  role: z.enum(ROLES),
  seed: z.number(),
  overrides: z.record(text, text),
});

export const Ratings = z
  .array(
    z.object({
      row: text,
      score: z.int().min(1).max(4).optional(),
      quote: text.optional(),
      reason: text,
      nextStep: text.optional(),
    }),
  )
  .readonly();

export const FalseClaims = z
  .array(z.object({ quote: text, correction: text, wasRetracted: z.boolean().optional() }))
  .readonly();

export const Concerns = z
  .array(z.object({ kind: z.enum(CONCERN_KINDS), quote: text, problem: text }))
  .readonly();

/** The required fields of each kind of event, other than its times. */
const FIELDS: Readonly<Record<SessionEvent["kind"], z.ZodRawShape>> = {
  started: { setup, plan: z.array(z.object({ id: text, minutes: z.number() })).min(1) },
  section,
  note: { text, tag: text.optional(), pick: z.int().optional(), isUnread: z.boolean().optional() },
  "follow-up": {
    ask: text,
    listenFor: z.array(text),
    answer: text.optional(),
    id: text.optional(),
    skill: text.optional(),
  },
  probe: {
    probe: z.object({
      key: text,
      topic: z.enum(TOPICS),
      entry: text.optional(),
      ask: text,
      options: z.array(text).optional(),
      scene: text.optional(),
      finding: text.optional(),
      figure: text.optional(),
      boxes: z.array(text),
      choices: z.array(text).optional(),
      hint: text,
      worked: text,
      points: z.array(text).optional(),
      skill: text.optional(),
    }),
  },
  figure: { text, isPredicted: z.boolean().optional(), guess: text.optional() },
  "hard-part": { place: text.optional(), text: text.optional(), challenges: z.array(text) },
  weakest: { box: text },
  closed: {
    outcome: z.enum(OUTCOMES),
    text,
    quote: text.optional(),
    unsettled: z.enum(["blocked", "left"]).optional(),
  },
  result: { entry: text, isSettled: z.boolean(), text },
  remark: { text, isQuestion: z.boolean().optional(), offers, figures },
  placed: placing,
  unplaced: placing,
  spoken: {
    answer: z.object({
      part: z.enum(["estimate", "question", "step"]),
      id: text,
      text,
      replaces: text,
      isScaled: z.boolean().optional(),
    }),
  },
  snapshot: { of: z.enum(SNAPSHOTS), text, replaces: text.optional() },
  "deep-dive": { id: text, title: text, isChosen: z.boolean(), text },
  hint: { text, figures },
  twist: { index: z.int() },
  question: { text, answer: text, offers, figures },
  "section-ending": section,
  extended: { byMs: z.number() },
  "section-over": section,
  "time-up": {},
  paused: {},
  continued: {},
  "setup-question": { isOpen: z.boolean() },
  done: {},
  handover: { to: z.enum(INTERVIEWERS), isInApp: z.boolean().optional() },
  turn: { speaker: z.enum(SPEAKERS), text, question: z.int().nonnegative().optional() },
  drawn: {
    revision: text.optional(),
    summary: text,
    quotes: z.array(text),
    sources: z.array(z.object({ part: text, quote: text })).optional(),
    undoPatch: text,
    ticks: z.record(text, text),
    figures: z.record(text, text).optional(),
    isCorrection: z.boolean().optional(),
  },
  undone: { revision: text.optional() },
  rewound: {},
  void: {},
  computed: { text },
  "self-rating": { question: text, made: z.array(z.int().nonnegative()) },
  opinion: { ratings: Ratings, falseClaims: FalseClaims.optional(), concerns: Concerns.optional() },
};
const SCHEMAS = new Map(
  Object.entries(FIELDS).map(([kind, fields]) => [
    kind,
    z.object({ at: z.number(), epochMs: z.number().optional(), ...fields }),
  ]),
);

export function isSessionEvent(value: unknown): value is SessionEvent {
  const { kind = "" } = (value ?? {}) as { kind?: string };
  return SCHEMAS.get(kind)?.safeParse(value).success === true;
}

function parseEvent(line: string): SessionEvent[] {
  try {
    const event: unknown = JSON.parse(line);
    if (!isSessionEvent(event)) return [];
    if (event.kind !== "probe") return [event];
    return [{ ...event, probe: { ...event.probe, key: lastingKey(event.probe.key) } }];
  } catch {
    return [];
  }
}
