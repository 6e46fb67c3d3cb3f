import { z } from "zod";
import { readState, warnIfDamaged, writeState } from "../../files/state-file.ts";
import type { Context } from "../../model/context.ts";
import type { InterviewFolder } from "../../rounds/design/interview-folder.ts";
import type { RoundResult } from "../../rounds/lifecycle/record-mock.ts";
import type { InterviewGrade } from "./interview-grade.ts";

/** What an interview's design earned: the points for the history, and the grade for the report. */
export interface StoredGrade {
  readonly result: Pick<
    RoundResult,
    "kataVersion" | "points" | "firstPoints" | "isDrawn" | "facts"
  >;
  readonly grade: InterviewGrade;
}

const Texts = z.array(z.string());
const Titled = z.looseObject({ title: z.string() });
const Results = z.array(Titled.extend({ state: z.string() })).optional();

const GradeFile = z.object({
  formatVersion: z.literal(1),
  result: z.looseObject({ points: z.number(), facts: Texts }),
  grade: z.looseObject({
    drawing: z.looseObject({ headline: z.string() }),
    reasons: Texts,
    ownFindings: Texts,
    workOn: z.array(Titled.extend({ text: z.string() })),
    design: Titled,
    basics: Results,
    challenges: Results,
    computed: z.array(Titled.extend({ items: Texts })),
    notJudged: Texts,
    practice: z.array(Titled),
    details: z.array(Titled.extend({ blocks: z.array(z.unknown()) })),
  }),
});

/** Undefined if the interview has not ended, if it is from kata 0.8.0 or earlier, or if the file is damaged. */
export function readStoredGrade(ctx: Context, folder: InterviewFolder): StoredGrade | undefined {
  const next = "kata shows report.md as it is. To get rid of this warning, delete the file.";
  return warnIfDamaged(ctx, () => readState(folder.grade, GradeFile, next)) as
    | StoredGrade
    | undefined;
}

/** @throws KataError `cannot-write` */
export function storeGrade(folder: InterviewFolder, stored: StoredGrade): void {
  writeState(folder.grade, { formatVersion: 1, ...stored });
}
