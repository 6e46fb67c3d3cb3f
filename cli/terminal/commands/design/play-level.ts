import { join } from "node:path";
import {
  dollars,
  judgeLevel,
  type Level,
  type LevelVerdict,
  parseWorksheet,
  scenarioRunsOf,
  testedChallenge,
  type WalkThroughStage,
  type Subject,
  type System,
  textOf,
  withTexts,
} from "../../../../graders/designs/index.ts";
import {
  createFile,
  isSamePath,
  pathFrom,
  shellWord,
  warnIfDamaged,
} from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode, KataError } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import {
  hasSeenAnswer,
  logWalkThroughAction,
  readWalkThroughLog,
  type WalkThroughAction,
} from "../../../../graders/study/index.ts";
import {
  openWalkThrough,
  sheetSubject,
  readWorksheetText,
} from "../../../../graders/worksheets/index.ts";
import type { CliContext } from "../../../context.ts";
import { renderMarkdown } from "../../../ui/text/markdown.ts";
import { withFigureTexts } from "../../../ui/figures/with-figure-texts.ts";
import { levelPath } from "../../../ui/walk-through/level-path.ts";
import {
  helpFromFixes,
  progressAfter,
  type WalkThroughProgress,
} from "../../../ui/walk-through/progress.ts";
import { runLines } from "../../../ui/worksheet/run-lines.ts";

/**
 * Writes a level's worksheet, unless the learner has begun it, and prints the stage's text and goals. @throws
 * KataError `bad-option`
 */
export function writeLevel(
  ctx: CliContext,
  system: System,
  stages: readonly WalkThroughStage[],
  number: number,
  { hintCount, isJson }: { hintCount: number; isJson: boolean },
): ExitCode {
  const stage = stages[number - 1];
  if (stage?.level === undefined)
    throw new KataError("bad-option", {
      option: "--stage",
      value: `"${number}"`,
      why: "kata cannot judge your own fix of this stage, so read it without --fix",
      command: "worksheet walk-through",
    });
  const { id, title, text, explanation, level } = stage;
  const file = levelFile(ctx, system, id);
  const shown = pathFrom(ctx.cwd, file);
  const isNew = createFile(file, level.sheet);
  const { goals } = judge(system, level, level.sheet);
  const hints = level.hints.slice(0, hintCount);
  for (const action of helpFromFixes(stages.slice(0, number - 1), readProgress(ctx, system)))
    log(ctx, system, action);
  if (hints.length > 0) log(ctx, system, { kind: "helped", stage: id });
  print(ctx, isJson && { file, system: system.slug, stage: id, isNew, goals, hints }, [
    `## ${number}. ${title}`,
    text,
    explanation,
    goalsText(goals),
    ...hints.map((it) => `**Hint:** ${it}`),
    hintCount < level.hints.length ? hintOffer(system, number, hintCount + 1) : "",
    `${isNew ? "Wrote the" : "Kept your"} worksheet. Edit its boxes and steps, and then run: \`kata grade ${shellWord(shown)}\``,
  ]);
  return EXIT.ok;
}

/** Grades a worksheet by its level's goals alone. @throws KataError `worksheet-unreadable` */
export function gradeLevel(
  ctx: CliContext,
  system: System,
  stage: string,
  file: string,
  isJson = false,
): ExitCode {
  const shown = pathFrom(ctx.cwd, file);
  const sheet = readWorksheetText(file, shown);
  const { stages = [] } = openWalkThrough(findWorkspace(ctx.cwd), system) ?? {};
  const at = stages.findIndex(({ id }) => id === stage);
  const { level, title } = stages[at] ?? {};
  if (level === undefined)
    throw new KataError("worksheet-unreadable", {
      file: shown,
      why: `${system.slug} has no stage "${stage}" to fix`,
    });
  const { calculation: _, whole, items, ...verdict } = judge(system, level, sheet);
  const { isSolved, goals, dollarsPerMonth, ourDollarsPerMonth } = verdict;
  // Records progress only for the user's own level file. Any other file may be somebody else's work.
  if (isSolved && isSamePath(file, levelFile(ctx, system, stage))) logSolved(ctx, system, stage);
  const toDo = items.map((item) => ({
    line: item.line,
    text: textOf(item.says, "terminal"),
    answers: item.kind === "choose" ? item.question.choices.map(({ answer }) => answer) : [],
  }));
  const failed = verdict.findings.find(({ rule }) => rule === "scenario-fails");
  const tested = failed && testedChallenge(failed.check);
  const [run] = tested ? scenarioRunsOf(subjectOf(system, level), whole.worksheet, tested) : [];
  const command = `kata worksheet walk-through ${system.slug} --stage`;
  const next = stages[at + 1];
  print(ctx, isJson && { file, system: system.slug, stage, ...verdict, toDo, run }, [
    `## ${title}: ${isSolved ? "solved" : "not solved yet"}`,
    goalsText(goals),
    ...toDo.map(({ line, text, answers }) =>
      [line ? `Line ${line}: ${text}` : text, ...answers.map((it) => `- \`${it}\``)].join("\n"),
    ),
    run ? ["```text", ...runLines(run, ctx.columns), "```"].join("\n") : "",
    isSolved
      ? `Your design costs ${dollars(dollarsPerMonth)} a month, and ours ${dollars(ourDollarsPerMonth)}.`
      : hintOffer(system, at + 1, 1),
    `Our fixes: \`${command} ${at + 1}\``,
    isSolved && next ? `Next: \`${command} ${at + 2}${next.level ? " --fix" : ""}\`` : "",
  ]);
  return isSolved ? EXIT.ok : EXIT.failed;
}

function hintOffer({ slug }: System, stageNumber: number, hintCount: number): string {
  return `For a hint: \`kata worksheet walk-through ${slug} --stage ${stageNumber} --hint ${hintCount}\``;
}

function levelFile({ cwd }: CliContext, { slug }: System, stage: string): string {
  return join(findWorkspace(cwd), levelPath(slug, stage));
}

/** The task under the level's own assumptions, ignoring those in the learner's copy. */
function subjectOf(system: System, level: Level): Subject {
  return sheetSubject(system, parseWorksheet(level.sheet));
}

function judge(system: System, level: Level, sheet: string): LevelVerdict {
  return judgeLevel(subjectOf(system, level), level, sheet);
}

export function readProgress(ctx: CliContext, { slug }: System): WalkThroughProgress {
  const events = readWalkThroughLog(ctx, findWorkspace(ctx.cwd));
  return progressAfter(events.filter(({ system }) => system === slug));
}

function logSolved(ctx: CliContext, system: System, stage: string): void {
  const { stages, helped } = readProgress(ctx, system);
  if (stages.get(stage)?.solved !== undefined) return;
  const wasHelped =
    helped.has(stage) || hasSeenAnswer(findWorkspace(ctx.cwd), system.slug, { isWhole: true });
  log(ctx, system, { kind: "solved", stage, wasHelped });
}

function log(ctx: CliContext, { slug }: System, action: WalkThroughAction): void {
  warnIfDamaged(
    ctx,
    () => logWalkThroughAction(ctx, findWorkspace(ctx.cwd), slug, action),
    "Your progress will not count this stage.",
  );
}

function goalsText(goals: LevelVerdict["goals"]): string {
  return goals
    .map(({ text, isMet, isUntested, detail = "" }) => {
      const met = isUntested ? "Drawn, but not tested" : "Met";
      return `- **${isMet ? met : "Not met"}:** ${text}. ${detail}`;
    })
    .join("\n");
}

function print(ctx: CliContext, json: object | false, paragraphs: readonly string[]): void {
  ctx.stdout.write(
    json === false
      ? renderMarkdown(withFigureTexts(paragraphs.join("\n\n"), true), ctx)
      : `${JSON.stringify({ schemaVersion: 1, ...json }, withTexts, 2)}\n`,
  );
}
