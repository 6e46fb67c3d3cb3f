import { existsSync, readdirSync, rmdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  type ClassState,
  gradebookOf,
  isOpen,
  type Item,
  itemsOf,
  type KataSummary,
  openDisputes,
  type ResultsFolder,
  type StudentMarks,
  summarize,
} from "../../../../../graders/class/index.ts";
import { isChallengeItem } from "../../../../../graders/designs/index.ts";
import { pathFrom, shellWord } from "../../../../../graders/files/index.ts";
import {
  EXIT,
  type ExitCode,
  plural,
  withoutControls,
  withoutPack,
} from "../../../../../graders/model/index.ts";
import type { CliContext } from "../../../../context.ts";
import { classHtml } from "../../../../ui/class/class-html.tsx";
import { nounOf, polishNote, taskTitle } from "../../../../ui/class/mark-words.ts";
import {
  type Subject,
  warnAbout,
  type Warning,
  warningText,
  warnThat,
} from "../../../../ui/class/warning.ts";
import { formatTable } from "../../../../ui/text/format-table.ts";
import { createStyle } from "../../../../ui/text/style.ts";
import { wrap } from "../../../../ui/text/wrap.ts";
import { feedbackHtml, notesFor, feedbackText } from "../feedback.tsx";
import { platformFiles } from "../platforms/platform-files.ts";
import { gradesCsv, itemsCsv, similarCsv } from "./class-tables.ts";
import { classWarnings, keptGrades } from "./class-warnings.ts";

const MAX_HARDEST_CHALLENGES = 5;

/** The per-student folders, each with the pattern of the files that kata writes there. */
const PER_STUDENT = {
  reports: /\.json$/,
  feedback: /\.html$/,
  sheets: /\.md$/,
  "gradescope/results": /^results\.json$/,
};

/** Writes every table and page and prints a summary. Exits 5 if a submission has no verdict yet. */
export function writeResults(
  ctx: CliContext,
  results: ResultsFolder,
  state: ClassState,
  { isJson, showsReports = false }: { isJson: boolean; showsReports?: boolean },
): ExitCode {
  const students = gradebookOf(state, results);
  const items = state.katas.flatMap(({ slug }) => itemsOf(students, slug));
  const written = new Set<string>();
  const write = (name: string, text: string): void => {
    results.write(name, text);
    written.add(name);
  };
  const stale = (["moodle", "canvas"] as const)
    .filter(
      (it) => !state.rules.formats?.includes(it) && existsSync(join(results.path, `${it}.csv`)),
    )
    .map((it) => warnThat(`${it}.csv is from an earlier run. To update it, add --format ${it}.`));
  const disputes = disputeWarnings(students, pathFrom(ctx.cwd, results.path));
  const attention = [...classWarnings(state, students), ...disputes, ...stale];
  write("index.html", classHtml(state, students, items, attention));
  write("grades.csv", gradesCsv(state, students, items));
  write("items.csv", itemsCsv(items));
  write("similar.csv", similarCsv(state.similar));
  const allMarks = students.flatMap(({ marks }) => marks);
  for (const student of students) {
    for (const mark of student.marks) {
      const name = `${student.folder}/${mark.kata}`;
      write(
        `feedback/${name}.html`,
        feedbackHtml(student, mark, taskTitle(mark.kata, allMarks), ctx.cwd),
      );
      const report = mark.report ?? mark.sheet?.report;
      if (report) write(`reports/${name}.json`, `${JSON.stringify(report, null, 2)}\n`);
      if (mark.sheet)
        write(
          `sheets/${student.folder}/${withoutPack(mark.kata)}.md`,
          withoutControls(mark.sheet.text),
        );
    }
  }
  for (const [name, text] of platformFiles(state, students, ctx.cwd)) write(name, text);
  for (const [folder, generated] of Object.entries(PER_STUDENT))
    removeStale(results.path, folder, generated, written);

  const katas = state.katas.map(({ slug }) => summarize(students, slug));
  const warnings = attention.map(warningText);
  if (isJson) {
    const grades = students.flatMap(({ student, id, submitted, daysLate, marks }) =>
      marks.map((mark) => ({
        student,
        id,
        ...mark,
        submitted,
        daysLate,
        remarks: undefined,
        report: undefined,
        sheet: undefined,
        parts: mark.points === undefined ? undefined : mark.sheet?.parts,
      })),
    );
    const { freshSeed, similar } = state;
    const all = {
      folder: results.path,
      freshSeed,
      katas,
      grades,
      items,
      similar,
      warnings,
    };
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, ...all }, null, 2)}\n`);
  } else {
    const names = [...new Set([...written].map((name) => name.replace(/\/.*/s, "/")))];
    const folder = pathFrom(ctx.cwd, results.path);
    const changes = keptGrades(students).map(({ name, detail }) => `${name}, ${detail}`);
    const lines = [
      ...katas.flatMap((kata) => polishNote(kata) ?? []).map((note) => wrap(note, ctx.columns)),
      wrap(`Wrote to ${folder}: ${names.join(", ")}`, ctx.columns, "", "  "),
      `Open:    ${join(folder, "index.html")}`,
      ...listLines("Hardest challenges", hardestChallenges(items), ctx),
      ...listLines("Needs a look", warnings, ctx),
      ...listLines("What --regrade would change", changes, ctx),
    ];
    const size = `${students.length} ${plural(students.length, "student")}`;
    if (showsReports) ctx.stdout.write(students.map((it) => reportsText(it, ctx)).join(""));
    ctx.stdout.write(
      `${size}\n\n${summaryTable(katas, nounOf(state), ctx)}\n\n${lines.join("\n")}\n`,
    );
  }
  return students.some(({ marks }) => marks.some(isOpen)) ? EXIT.inconclusive : EXIT.ok;
}

function hardestChallenges(items: readonly Item[]): string[] {
  return items
    .filter((item) => isChallengeItem(item) && item.failed > 0)
    .toSorted((a, b) => b.failed - a.failed)
    .slice(0, MAX_HARDEST_CHALLENGES)
    .map(
      ({ kata, claim, failed, tried }) =>
        `${claim} (${withoutPack(kata)}): ${failed} of ${tried} failed`,
    );
}

/** A list under a heading, or nothing if the list is empty. */
function listLines(heading: string, items: readonly string[], ctx: CliContext): string[] {
  if (items.length === 0) return [];
  const lines = items.map((item) => wrap(withoutControls(item), ctx.columns, "- ", "  "));
  return ["", createStyle(ctx.color).bold(heading), ...lines];
}

function reportsText(student: StudentMarks, ctx: CliContext): string {
  const parts = student.marks.flatMap((mark) => [
    ...notesFor(student, mark).map((note) => `${mark.kata}: ${withoutControls(note)}\n`),
    feedbackText(mark, ctx),
    "\n",
  ]);
  return parts.join("");
}

function summaryTable(katas: readonly KataSummary[], noun: string, ctx: CliContext): string {
  const head = ["kata", "passed", "failed", "missing", "open", "median", "mean"] as const;
  const rows = katas.map((kata) => head.map((column) => `${kata[column] ?? "-"}`));
  const align = head.map((column) => (column === "kata" ? "left" : "right"));
  return formatTable(
    [[noun, ...head.slice(1)], ...rows],
    align,
    ctx.columns,
    createStyle(ctx.color),
  );
}

/** Removes reports of submissions that no longer exist. Files that the teacher added are kept. */
function removeStale(
  root: string,
  folder: string,
  generated: RegExp,
  keep: ReadonlySet<string>,
): void {
  try {
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      const name = `${folder}/${entry.name}`;
      if (entry.isDirectory()) removeStale(root, name, generated, keep);
      else if (generated.test(entry.name) && !keep.has(name)) rmSync(join(root, name));
    }
    rmdirSync(join(root, folder));
  } catch {
    // The folder was never written, or is not empty.
  }
}

/** Lists the disputes that await an override, each with the student's reason and the command that accepts it. */
function disputeWarnings(students: readonly StudentMarks[], results: string): Warning[] {
  const subjects: Subject[] = [];
  for (const { student, folder, marks } of students)
    for (const { kata, sheet } of marks)
      for (const { id, reason } of sheet === undefined ? [] : openDisputes(sheet)) {
        const file = shellWord(join(results, "sheets", folder, `${withoutPack(kata)}.md`));
        const command = `kata worksheet grade ${file} --accept ${id} --rulings rulings.json`;
        subjects.push({ name: student, detail: `“${reason}” To accept: ${command}` });
      }
  return warnAbout(
    "Worksheets that dispute or explain a challenge",
    subjects,
    "index.html has each reason, and the override to write. Then grade with --rulings.",
  );
}
