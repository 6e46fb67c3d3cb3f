import { z } from "zod";
import { SLUG_PATTERN } from "../../model/slug.ts";
import { Condition } from "./condition.ts";
import { Id, Text, since } from "./fields.ts";

/* The parts of a definition that an interview uses. */

const LEVELS = ["mid", "senior", "staff"] as const;

const SECTIONS = [
  "requirements",
  "estimates",
  "dataModel",
  "api",
  "highLevel",
  "deepDive",
  "bottlenecks",
  "wrapUp",
] as const;

export const Section = z.strictObject({
  id: z.enum(SECTIONS),
  minutes: z.number().positive(),
  prompt: Text,
  /** What the interviewer watches for. */
  watch: z.array(Text).default([]),
  followUps: z.array(
    z.strictObject({
      /** A drill's answers are stored under it, so it must never change. Without it, the question is the ID. */
      id: z.string().regex(SLUG_PATTERN, "must be kebab-case").optional(),
      /** What a drill says before the question, since no round leads up to it there. */
      context: Text.optional(),
      ask: Text,
      /** The question as a drill asks it, if `ask` only makes sense in a round. */
      askAlone: Text.optional(),
      /** The points of a good answer. In a drill, the user ticks off those that they made. */
      listenFor: z.array(Text).min(1),
      /** The skill that it trains, such as `caching`. */
      skill: Text.optional(),
      /** What a strong candidate would say. The report of an interview shows it. */
      answer: Text.optional(),
      level: z.enum(LEVELS),
      since,
      /** What it takes for granted. kata asks it only if the candidate's sheet shows all of this. */
      needs: z.array(Condition).min(1).optional(),
      /** Applies to any system, so it is asked after the system-specific ones. */
      shared: z.boolean().optional(),
      /** `blank(fanoutRps)`: only when that row or slot is empty. */
      when: z
        .string()
        .regex(/^blank\([a-z][A-Za-z0-9]*\)$/, "must look like blank(fanoutRps)")
        .optional(),
    }),
  ),
  redFlags: z.array(Text),
});
export type Section = z.infer<typeof Section>;

/** A hard part of the system, which a candidate can choose to go deep on. */
export const DeepDive = z.strictObject({
  id: z.string().regex(SLUG_PATTERN, "must be kebab-case"),
  /** Names the problem, not its solution. */
  title: Text,
  /** What belongs to it, such as `decision.keySource`, `followUp.viral-link`, `cache.links` or `hotKey`. */
  about: z.array(Text).min(1).readonly(),
});
export type DeepDive = z.infer<typeof DeepDive>;

export const Rubric = z.strictObject({
  id: Id,
  label: Text,
  /** The behavior that earns a score of 1, 2, 3 and 4. */
  anchors: z.tuple([Text, Text, Text, Text]),
  expect: z.strictObject({ mid: z.int(), senior: z.int(), staff: z.int() }),
});
export type Rubric = z.infer<typeof Rubric>;

export const Twist = z.strictObject({
  /** When it is introduced, as a fraction of the session's length. */
  at: z.number().min(0).max(1).default(0.6),
  say: Text,
  set: z.record(Id, Text).default({}),
  /** Estimates that must change. */
  changes: z.array(Id),
  /** How our design copes with it. */
  answer: Text.optional(),
  since,
});
export type Twist = z.infer<typeof Twist>;

/** What the interviewer says when a candidate asks. */
export const Clarification = z.strictObject({
  ask: Text,
  /** Keywords that identify the question, however it is phrased. */
  any: z.array(Text).min(1),
  answer: Text,
});
export type Clarification = z.infer<typeof Clarification>;
