import { isUtf8 } from "node:buffer";
import { resolve } from "node:path";
import { parse } from "csv-parse/sync";
import { describeFileError } from "../../content/files/describe-file-error.ts";
import { readInput } from "../../content/files/read-input.ts";
import type { Context } from "../../content/model/context.ts";
import { MAX_BYTES, MAX_COUNT } from "../../content/model/input-limits.ts";
import { KataError } from "../../content/model/kata-error.ts";
import { oneLine } from "../../content/model/one-line.ts";
import type { RosterLine } from "../class-state.ts";
import { hasZone, readTime } from "./read-time.ts";

/** Our name for a column, then what Moodle, Canvas, Gradescope and GitHub Classroom call it. */
const COLUMNS = {
  student: ["student", "github_username", "full name", "name", "email", "identifier"],
  name: ["name", "full name", "roster_identifier"],
  id: ["id", "sid", "identifier"],
  aliases: ["email", "email address", "student_repository_name"],
  submitted: ["submitted", "last modified (submission)", "submission_timestamp"],
  due: ["due"],
  kept: ["maximum grade", "last modified (grade)", "sis user id", "sis login id", "section"],
};

/** Rows in Canvas's gradebook that are not students. */
const NOT_A_STUDENT = /^(Points Possible)?$/;

/** @throws KataError `roster-unreadable` */
export function readRoster(ctx: Pick<Context, "cwd" | "stderr">, file: string): RosterLine[] {
  try {
    const { head, records } = readRecords(resolve(ctx.cwd, file));
    if (!COLUMNS.student.some((column) => head.includes(column)))
      throw new Error('it has no column "student"');
    const isCanvas = head.includes("student") && head.includes("sis login id");
    const isMoodle = head.includes("identifier") && head.includes("grade");
    const platform = isCanvas ? "canvas" : isMoodle ? "moodle" : undefined;
    let hasLocalTime = false;
    const lines = records.flatMap((record): RosterLine[] => {
      const cell = (column: string): string => oneLine(record[head.indexOf(column)] ?? "");
      const cells = (columns: readonly string[]): string[] => columns.map(cell).filter(Boolean);
      const [student = ""] = cells(COLUMNS.student);
      if (NOT_A_STUDENT.test(student)) return [];
      const time = (columns: readonly string[]): string | undefined => {
        const [text = "-"] = cells(columns);
        if (text === "-") return undefined;
        hasLocalTime ||= !hasZone(text);
        const read = readTime(text);
        if (read !== undefined) return read;
        throw new Error(`"${text}" (for ${student}) is not a time like 2026-12-18T23:59Z`);
      };
      const [id] = cells(COLUMNS.id);
      const line: RosterLine = {
        student,
        name: isCanvas ? student : cells(COLUMNS.name)[0],
        // Moodle writes "Participant 123".
        id: isMoodle ? /\d+$/.exec(id ?? "")?.[0] : id,
        platform,
        aliases: cells(COLUMNS.aliases),
        submitted: time(COLUMNS.submitted),
        due: time(COLUMNS.due),
        kept: Object.fromEntries(COLUMNS.kept.filter(cell).map((name) => [name, cell(name)])),
      };
      return [line];
    });
    if (hasLocalTime) {
      const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
      ctx.stderr.write(
        `Times without a zone in ${file} are read as ${timeZone}; TZ changes that.\n`,
      );
    }
    return lines;
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT";
    const why = isMissing ? "it does not exist" : describeFileError(error);
    throw new KataError("roster-unreadable", { file, why }, error);
  }
}

/** Spreadsheets separate with commas, semicolons or tabs, and older ones write Latin-1. */
function readRecords(file: string): { head: string[]; records: string[][] } {
  const bytes = readInput(file, MAX_BYTES.roster);
  const text = bytes.toString(isUtf8(bytes) ? "utf8" : "latin1");
  const delimiter = /^[^\n]*?([,;\t])/.exec(text)?.[1] ?? ",";
  const options = { delimiter, bom: true, relax_column_count: true, skip_empty_lines: true };
  const [head = [], ...records] = parse(text, { ...options, to: MAX_COUNT.rosterRows + 2 });
  if (records.length > MAX_COUNT.rosterRows)
    throw new Error(`it has more than ${MAX_COUNT.rosterRows} rows`);
  return { head: head.map((name) => name.trim().toLowerCase()), records };
}
