import {
  findRuling,
  type GradeOptions,
  linesFor,
  PASS_MARK_PERCENT,
  readOverrides,
  readRulings,
  type Remark,
  type Ruling,
  rulingsFile,
  type System,
  type Worksheet,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { readIndex } from "../../../../graders/katas/index.ts";
import { isSolvableIn } from "../../../../graders/model/index.ts";
import { findWorkspace, preferredLanguage } from "../../../../graders/records/index.ts";
import { gradeWorksheet } from "../../../../graders/worksheets/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import { confirmAnswer } from "./confirm-answer.ts";
import type { WORKSHEET_GRADE } from "./usage.ts";

export type GradeArgs = ArgsOf<typeof WORKSHEET_GRADE>;

/** The worksheet file that the command grades. */
export interface SheetTarget {
  readonly system: System;
  readonly file: string;
  /** The file's path as messages show it. */
  readonly shown: string;
  /** The file of a group's overrides, from `--rulings`. */
  readonly groupFile: string | undefined;
}

/** Grades one worksheet file with the command's options. Each call rereads the overrides, which the command may add to. */
export interface SheetGrader extends SheetTarget {
  /** Whether the user has confirmed `--reveal`. */
  readonly revealsAnswer: boolean;
  readonly options: () => GradeOptions;
  readonly grade: (worksheet: Worksheet) => WorksheetReport;
}

/** Turns the command's flags into a grader. With `--reveal`, it first asks the user to confirm. */
export async function createSheetGrader(
  ctx: CliContext,
  args: GradeArgs,
  target: SheetTarget,
): Promise<SheetGrader> {
  const { system, file, groupFile } = target;
  const readyKatas = await solvableKatas(ctx);
  const revealsAnswer = args.reveal === true && (await confirmAnswer(ctx, system, args.json));
  const options = (): GradeOptions => {
    const groupRulings = groupFile === undefined ? [] : readRulings(groupFile);
    return {
      reveal: revealsAnswer,
      threshold: args.threshold ?? PASS_MARK_PERCENT,
      set: readOverrides(system, { cwd: ctx.cwd, set: args.set ?? [] }),
      // The group's overrides come last, so they win over the author's own.
      rulings: [
        ...readRulings(rulingsFile(file)),
        ...groupRulings.filter((ruling) => ruling.system === system.slug),
      ],
      isReady: (slug) => readyKatas.has(slug),
    };
  };
  const grade = (worksheet: Worksheet): WorksheetReport => {
    const report = gradeWorksheet(system, worksheet, options());
    const lapsed = lapsedRemarks(worksheet, readRulings(rulingsFile(file)));
    return { ...report, remarks: [...lapsed, ...report.remarks] };
  };
  return { ...target, revealsAnswer, options, grade };
}

/** The slugs of the katas that a report may recommend: those that can be solved in the user's language. */
async function solvableKatas(ctx: CliContext): Promise<Set<string>> {
  const index = await readIndex(ctx);
  const language = preferredLanguage(findWorkspace(ctx.cwd));
  const katas = index.filter((it) => it.status !== "draft" && isSolvableIn(language, it));
  return new Set(katas.map(({ slug }) => slug));
}

/** A remark for each override that no longer applies, because the text that it was made for has changed. */
function lapsedRemarks(worksheet: Worksheet, own: readonly Ruling[]): Remark[] {
  const lapsed = new Map(
    own.filter(({ id }) => findRuling(worksheet, id, own) === undefined).map((it) => [it.id, it]),
  );
  return [...lapsed.values()].map(({ id, text }) => ({
    line: linesFor(worksheet, id)[0]?.line ?? 1,
    slot: id,
    rule: "ruling-lapsed",
    params: { written: text ?? "" },
  }));
}
