import { readFileSync } from "node:fs";
import { join } from "node:path";
import { withLf } from "../../../../graders/files/index.ts";
import {
  catalogEntry,
  fullStatement,
  isOversized,
  type KataOnDisk,
  loadKata,
  parseStatement,
  readIndex,
  readLevels,
  readRound,
  readStub,
  taskOf,
} from "../../../../graders/katas/index.ts";
import {
  type Context,
  decodeLossy,
  languageOf,
  withoutPack,
} from "../../../../graders/model/index.ts";
import {
  budgetedRules,
  isGradedSource,
  isSolutionOpen,
  type KataRecord,
  openHints,
  readLastReport,
  readRecords,
  shownLevel,
  statementUpTo,
} from "../../../../graders/records/index.ts";
import { lessonBefore, planDrills } from "../../../../graders/study/index.ts";
import type { LastGrade, OpenKata } from "../../api/katas.ts";
import { lastFailure } from "../../katas/last-failure.ts";
import { prepareMarkdown } from "../reading/prepare-markdown.ts";
import { attemptFiles } from "./attempt-files.ts";
import { chapterOf, listedKata } from "./list-katas.ts";
import { openExamples } from "./open-examples.ts";

export async function readKata(ctx: Context, kata: KataOnDisk): Promise<OpenKata> {
  const { slug, paths, pack } = kata;
  const entry =
    (await readIndex(ctx)).find((it) => it.slug === slug) ?? catalogEntry(loadKata(ctx, slug));
  const files = await attemptFiles(ctx, slug);
  const records = readRecords(ctx);
  const record = records.of(slug);
  const drills = await planDrills(records, [entry], ctx.now());
  const [level, levels] = [shownLevel(ctx, kata), readLevels(paths)];
  const markdown = readFileSync(paths.statement, "utf8");
  const task =
    level === undefined
      ? taskOf(fullStatement(markdown, slug))
      : statementUpTo(kata, levels, level);
  const { hints } = parseStatement(markdown);
  const failure = lastFailure(ctx, record);
  return {
    ...listedKata({ ...entry, record }),
    chapter: chapterOf(
      ctx,
      kata.pack === undefined ? { ...entry, chapter: lessonBefore(ctx.root, entry) } : entry,
    ),
    statement: prepareMarkdown(task.replace(/^# .*/, ""), paths.statement, pack?.namespace),
    language: languageOf(paths.stub),
    stub: readStub(paths, level),
    examples: openExamples(kata, level, `./${withoutPack(slug)}.ts`),
    openLevel:
      level === undefined
        ? undefined
        : {
            number: level,
            of: levels.length,
            title: levels[level - 1]?.title ?? "",
            budgetedRules: budgetedRules(paths, level),
          },
    hasScalingRound: readRound(paths) !== undefined,
    hints: {
      open: openHints(hints, record),
      onFailures: record.failureHints.map(({ text }) => text),
      total: hints.length,
      isNextOnFailure:
        failure !== undefined && !record.failureHints.some(({ about }) => about === failure.about),
    },
    review: pack?.isForStudents === true ? "none" : isSolutionOpen(record) ? "open" : "locked",
    isDrillDue: drills.some(({ inDays, isOpen }) => inDays <= 0 && !isOpen),
    attempts: record.attempts.length,
    files,
    lastGrade: lastGrade(ctx.cwd, record, files[0]),
  };
}

/** The stored report, unless it is about an earlier attempt or another file. */
function lastGrade(
  workspace: string,
  { kata, attempts }: KataRecord,
  path: string | undefined,
): LastGrade | undefined {
  const report = readLastReport(workspace, kata);
  const grade = attempts.at(-1)?.grades.find(({ id, file }) => id === report?.id && file === path);
  if (report === undefined || grade === undefined) return undefined;
  const file = join(workspace, grade.file);
  const bytes = isOversized(file) ? Buffer.of() : readFileSync(file);
  const code = withLf(decodeLossy(bytes));
  return { report, code: isGradedSource(bytes, grade.attemptHash) ? code : undefined };
}
