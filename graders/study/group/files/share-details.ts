import { z } from "zod";
import { MAX_COUNT } from "../../../model/input-limits.ts";
import { FORMATS } from "../../../records/history/rounds.ts";

import { SharedGrade } from "./share-file.ts";

export const MAX_WORK = 2_000;

const count = z.number().min(0).max(1e6);
const task = z.string().regex(/^[a-z0-9/-]{1,90}$/);

/** One mock interview of a member. */
export const SharedMock = z.object({
  kata: task,
  format: z.enum(FORMATS),
  seed: z.int().optional(),
  isScaling: z.boolean().optional(),
  isIncorrect: z.boolean().optional(),
  plannedMinutes: count,
  minutes: count,
  points: z.number().min(0).max(100),
  hints: count,
  /** Design only: the version of kata that graded it. */
  kataVersion: z
    .string()
    .regex(/^[\w.+-]{1,40}$/)
    .optional(),
  /** In place of `kataVersion` up to kata 0.8.0. */
  edition: z.int().min(1).optional(),
  firstPoints: z.number().min(0).max(100).optional(),
});
export type SharedMock = z.infer<typeof SharedMock>;

/** A worksheet without a result. The recipient grades it. */
export const SharedDesign = z.object({
  system: task,
  sheet: z.string().max(MAX_COUNT.sharedSheetCharacters),
});
export type SharedDesign = z.infer<typeof SharedDesign>;

/** One thing that a member did on a day. Drills and cards have a count instead of a name. */
const SharedWork = z.object({
  date: z.iso.date(),
  kind: z.enum(["solved", "coded", "design", "walk-through", "round", "drills"]),
  name: task.optional(),
  count: count.optional(),
});
export type SharedWork = z.infer<typeof SharedWork>;

const hash = z.string().regex(/^[0-9a-f]{8,64}$/);

/**
 * Fields added to shares since the first release. That release rejects a member's file with unknown
 * fields, so in a group's folder they go into a second file, under a name that it ignores.
 */
export const ShareDetails = z.object({
  schemaVersion: z.literal(1),
  grades: z
    .array(
      z.object({
        kata: z.string(),
        specHash: hash,
        referenceHash: hash.optional(),
        minutesToSolve: count.optional(),
        cost: count.optional(),
        timeNoise: count.optional(),
        isSolvedInBrowser: z.literal(true).optional(),
        language: z.literal("python").optional(),
        pythonSpecVersion: count.optional(),
      }),
    )
    .max(2_000),
  /** Grades from the static site. In the main file, the first release would take them for full grades. */
  browserGrades: z.array(SharedGrade).max(2_000).optional(),
  /** Oldest first. */
  mocks: z.array(SharedMock).max(2_000).default([]),
  designs: z.array(SharedDesign).max(MAX_COUNT.sharedDesigns).optional(),
  /** The member's activity in the week before the share was written. */
  recentWork: z.array(SharedWork).max(MAX_WORK).optional(),
});
export type ShareDetails = z.infer<typeof ShareDetails>;
