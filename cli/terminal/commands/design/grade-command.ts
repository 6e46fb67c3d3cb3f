import { existsSync } from "node:fs";
import { resolve } from "node:path";
import {
  adviseOnEdition,
  blockedRunsOfWorksheet,
  failedIncidentsOf,
  gradeWorksheet,
  hasTypedSteps,
  replayWorksheet,
  reviewWorksheet,
  withBasesOfPasses,
} from "../../../../graders/worksheets/index.ts";
import {
  hasChoices,
  addRulings,
  basicsOf,
  ENGLISH_FORMAT,
  findRuling,
  type GradeOptions,
  linesFor,
  openSystem,
  PASS_MARK_PERCENT,
  readOverrides,
  readRulings,
  readWorksheetFile,
  type Remark,
  type Ruling,
  rulingsFile,
  withTexts,
  type Worksheet,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { isFile, pathFrom, shellWord } from "../../../../graders/files/index.ts";
import { packageVersion, readIndex } from "../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, isSolvableIn, KataError } from "../../../../graders/model/index.ts";
import { findWorkspace, preferredLanguage } from "../../../../graders/records/index.ts";
import { recordAnswerSeen, recordSheet } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { writePage } from "../../../ui/page/write-page.ts";
import { replaysText } from "../../../ui/worksheet/replays-text.ts";
import { worksheetText } from "../../../ui/worksheet/worksheet-text.ts";
import type { ArgsOf } from "../args-of.ts";
import { confirmAnswer } from "./confirm-answer.ts";
import { locateSheet, isOwnSheet } from "./locate-sheet.ts";
import { rulingsFromOptions } from "./rulings-from-options.ts";
import { selectRuns } from "./select-runs.ts";
import type { WORKSHEET_GRADE } from "./usage.ts";

const UPGRADE_OFFER =
  "This older worksheet is read as English, which kata can misread. For a copy with typed steps and stricter rules, add --upgrade";
const REVIEWER_OFFER = "To have an assistant judge your reasoning, paste into it what this prints:";

/**
 * Grades a filled worksheet.
 * @throws KataError `worksheet-missing`, `worksheet-unreadable`, `unknown-system`, `bad-option`.
 */
export async function run(
  ctx: CliContext,
  args: ArgsOf<typeof WORKSHEET_GRADE>,
): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const file = locate(ctx.cwd, workspace, args.file);
  const shown = pathFrom(ctx.cwd, file);
  let worksheet = readWorksheetFile(file, shown);
  const system = await openSystem(workspace, worksheet.front.system);
  if (worksheet.front.stage !== undefined) {
    const { gradeLevel } = await import("./play-level.ts");
    return gradeLevel(ctx, system, worksheet.front.stage, file, args.json);
  }
  if (args.upgrade === true) {
    const { upgradeFile } = await import("./upgrade-file.ts");
    return run(ctx, { ...args, file: upgradeFile(ctx, system, worksheet, file), upgrade: false });
  }
  const groupFile = locateRulings(ctx.cwd, args);
  const index = await readIndex(ctx);
  const language = preferredLanguage(findWorkspace(ctx.cwd));
  const ready = new Set(
    index
      .filter((it) => it.status !== "draft" && isSolvableIn(language, it))
      .map(({ slug }) => slug),
  );
  const reveal = args.reveal === true && (await confirmAnswer(ctx, system, args.json));
  const optionsNow = (): GradeOptions => {
    const ofGroup = groupFile === undefined ? [] : readRulings(groupFile);
    return {
      hints: args.hints !== false,
      reveal,
      threshold: args.threshold ?? PASS_MARK_PERCENT,
      edition: args.edition,
      set: readOverrides(system, { cwd: ctx.cwd, set: args.set ?? [] }),
      // The coach has the last word.
      rulings: [
        ...readRulings(rulingsFile(file)),
        ...ofGroup.filter((ruling) => ruling.system === system.slug),
      ],
      isReady: (slug) => ready.has(slug),
    };
  };
  const grade = (sheet: Worksheet = worksheet): WorksheetReport => {
    const graded = gradeWorksheet(system, sheet, optionsNow());
    const lapsed = lapsedRemarks(sheet, readRulings(rulingsFile(file)));
    return { ...graded, remarks: [...lapsed, ...graded.remarks] };
  };
  let report = grade();
  if (args.edition !== undefined && args.edition !== report.edition)
    throw new KataError("bad-option", {
      option: "--edition",
      value: `${args.edition}`,
      why: `${shown} has an older format, which only the first edition can grade; its author can add --upgrade, or begin a new worksheet`,
      command: "worksheet grade",
    });
  const given = rulingsFromOptions(ctx, args, worksheet, report);
  if (given.length > 0) {
    if (groupFile === undefined && !isFile(file))
      throw new KataError("bad-option", {
        option: `--${given[0]?.ruling}`,
        value: shown,
        why: "a pipe has no folder to save an override in; add --rulings <file>",
        command: "worksheet grade",
      });
    addRulings(groupFile ?? rulingsFile(file), given);
    report = grade();
  }
  const withBases = (): WorksheetReport =>
    withBasesOfPasses(system, worksheet, report, optionsNow().set);
  if (args.learn !== undefined) {
    const { learnChallenge } = await import("./learn-challenge.ts");
    const own = groupFile === undefined ? file : undefined;
    ctx.stdout.write(learnChallenge(ctx, system, withBases(), args.learn, own, args.json));
    return report.reached ? EXIT.ok : EXIT.failed;
  }
  // Whoever rules on a sheet is reading somebody else's, and is not asked.
  const isAuthor =
    ctx.isTty &&
    process.stdin.isTTY &&
    args.json !== true &&
    args.replay === undefined &&
    given.length === 0 &&
    groupFile === undefined;
  if (isAuthor && report.design?.questions.some(hasChoices) === true) {
    const { answerQuestions } = await import("./answer-questions.ts");
    await answerQuestions(ctx, { system, file, shown, grade, set: optionsNow().set });
    ctx.stdout.write("\n");
    worksheet = readWorksheetFile(file, shown);
    report = grade();
  }
  if (groupFile === undefined && isOwnSheet(workspace, system.slug, file))
    await recordSheet(ctx, workspace, { system: system.slug });
  if (reveal) recordAnswerSeen(ctx, workspace, system.slug);
  report = withBases();
  const advice =
    args.edition === undefined ? adviseOnEdition(system, worksheet, report, optionsNow()) : null;
  const review = reviewWorksheet(system, worksheet, report, optionsNow().set);
  const replays = replayWorksheet(system, worksheet, report, optionsNow().set);
  const incidents = failedIncidentsOf(system, worksheet, report, optionsNow().set);
  const extras = { review, advice, replays, incidents };
  const which = args.replay;
  const blockedRuns =
    which === undefined
      ? undefined
      : selectRuns(
          which,
          report,
          blockedRunsOfWorksheet(system, worksheet, report, optionsNow().set),
        );
  const offers: string[] = [];
  if (worksheet.front.format === ENGLISH_FORMAT && hasTypedSteps(system.design))
    offers.push(UPGRADE_OFFER);
  if (report.reached)
    offers.push(REVIEWER_OFFER, `kata worksheet ${shellWord(shown)} --for reviewer`);
  const isBrief = args.all !== true && !reveal;
  const text = (): string => {
    if (which === undefined)
      return worksheetText(report, shown, ctx, { ...extras, isBrief, offers });
    const runs = [...selectRuns(which, report, replays), ...(blockedRuns ?? [])];
    return replaysText(runs, ctx.columns, which === "all");
  };
  const json = (): string =>
    `${JSON.stringify({ kataVersion: packageVersion(), file, ...report, ...review, basics: basicsOf(report), advice, replays, blockedRuns }, withTexts, 2)}\n`;
  ctx.stdout.write(args.json === true ? json() : text());
  if (args.html !== undefined) {
    const { reportPage } = await import("../../../ui/worksheet/report-page.tsx");
    const page = writePage(
      ctx.cwd,
      args.html,
      reportPage(report, worksheet, { ...args, file: shown }, extras),
    );
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, page)}\n`);
  }
  return report.reached ? EXIT.ok : EXIT.failed;
}

function locate(cwd: string, workspace: string, target: string | undefined): string {
  if (target === undefined) {
    throw new KataError("missing-argument", {
      command: "worksheet grade",
      what: "a worksheet",
      example: "worksheets/twitter.md",
    });
  }
  return locateSheet(cwd, workspace, target);
}

/**
 * The first ruling creates a group's file. Without a new ruling, a missing file is probably a typo.
 */
function locateRulings(
  cwd: string,
  { rulings, accept, reject }: ArgsOf<typeof WORKSHEET_GRADE>,
): string | undefined {
  if (rulings === undefined) return undefined;
  const file = resolve(cwd, rulings);
  if (existsSync(file) || (accept ?? reject) !== undefined) return file;
  throw new KataError("bad-option", {
    option: "--rulings",
    value: `"${rulings}"`,
    why: "there is no such file; the first --accept or --reject creates it",
    command: "worksheet grade",
  });
}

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
