import { existsSync } from "node:fs";
import { z } from "zod";
import { FORMATS } from "../../records/history/rounds.ts";
import { readMemberFile } from "./read-member-file.ts";
import { SharedGrade } from "./share-file.ts";

const count = z.number().min(0).max(1e6);

/** One mock round of a member. */
export const SharedMock = z.object({
  kata: z.string().regex(/^[a-z0-9/-]{1,90}$/),
  format: z.enum(FORMATS),
  seed: z.int().optional(),
  isScaling: z.boolean().optional(),
  isIncorrect: z.boolean().optional(),
  plannedMinutes: count,
  minutes: count,
  points: z.number().min(0).max(100),
  hints: count,
  edition: z.int().min(1).optional(),
  firstPoints: z.number().min(0).max(100).optional(),
});
export type SharedMock = z.infer<typeof SharedMock>;

const hash = z.string().regex(/^[0-9a-f]{8,64}$/);

/**
 * Fields added to shares since the first release. That release rejects a member's file with unknown
 * fields, so they go into a second file, under a name that it ignores.
 */
const ShareDetails = z.object({
  schemaVersion: z.literal(1),
  grades: z
    .array(
      z.object({
        kata: z.string(),
        specHash: hash,
        referenceHash: hash.optional(),
        minutesToSolve: count.optional(),
        cost: count.optional(),
      }),
    )
    .max(2_000),
  /** Grades from the static site. They are kept here, where no earlier release can rank them. */
  browserGrades: z.array(SharedGrade).max(2_000).optional(),
  /** Oldest first. */
  mocks: z.array(SharedMock).max(2_000).default([]),
});
export type ShareDetails = z.infer<typeof ShareDetails>;

/** `ada.kata-details.json` for `ada.kata.json`. */
export function detailsFile(shareFile: string): string {
  return shareFile.replace(/(\.kata)?(\.json)?$/, ".kata-details.json");
}

/** The details beside a member's file, or why they cannot be used. The first release wrote none. */
export function readDetails(shareFile: string): ShareDetails | string | undefined {
  const file = detailsFile(shareFile);
  return existsSync(file) ? readMemberFile(file, ShareDetails) : undefined;
}
