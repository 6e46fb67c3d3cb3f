import { readFileSync } from "node:fs";
import {
  type Context,
  formatDiff,
  KataError,
  type KataOnDisk,
  loadKata,
  parseStatement,
  readMistakes,
  requireSolutions,
} from "../../../../graders/katas/index.ts";
import { readRecords } from "../../../../graders/records/history/records.ts";
import { isSolutionOpen } from "../../../../graders/records/history/unlock-solution.ts";
import { nearestMistakes } from "../../../../graders/study/review/nearest-mistakes.ts";
import { readDesigns } from "../../../../graders/study/review/read-designs.ts";
import { splitNotes } from "../../../../graders/study/review/split-notes.ts";
import type { KataReview } from "../../api/katas.ts";
import { prepareMarkdown } from "../reading/prepare-markdown.ts";
import { attemptFiles } from "./attempt-files.ts";

/** @throws KataError `solution-locked`, `no-solutions` */
export async function readReview(
  ctx: Context,
  { slug, paths, pack }: KataOnDisk,
): Promise<KataReview> {
  const kata = loadKata(ctx, slug);
  requireSolutions(kata);
  const record = readRecords(ctx).of(slug);
  if (!isSolutionOpen(record)) throw new KataError("solution-locked", { slug, command: "review" });
  // This refuses an attempt outside attempts/, which the comparison would read.
  await attemptFiles(ctx, slug);
  const { designs } = await readDesigns(ctx, kata, record.grades);
  const known = readMistakes(kata);
  const near = nearestMistakes(known, record.grades).map(({ id }) => id);
  const { notes, answers } = splitNotes(readFileSync(paths.notes, "utf8"));
  return {
    designs: designs.map(({ file, ...design }) => ({
      ...design,
      code: readFileSync(file, "utf8"),
    })),
    notes: prepareMarkdown(notes.replace(/^# .*/, ""), paths.notes, pack?.namespace),
    followUps: parseStatement(readFileSync(paths.statement, "utf8")).followUps,
    answers: prepareMarkdown(answers.replace(/^#+ .*/, ""), paths.notes, pack?.namespace),
    mistakes: known.map(({ id, bug, edit }) => ({
      id,
      bug,
      diff: edit && formatDiff(edit),
      isNear: near.includes(id),
    })),
  };
}
