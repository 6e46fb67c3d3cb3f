import { isDeepStrictEqual } from "node:util";
import { describeFileError } from "../../files/describe-file-error.ts";
import { readInput } from "../../files/read-input.ts";
import { decodeText, encodingErrorOf } from "../../model/decode-text.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import { abbreviateList } from "../abbreviate-list.ts";
import type { RosterLine, Rules } from "../class-state.ts";
import { canvasAssignments, isPointsRow } from "./canvas-assignments.ts";
import { Columns, type Fact, HEADINGS, isKnownHeading } from "./columns.ts";
import { readTable, type Row, type Table } from "./read-table.ts";
import { RosterTimes } from "./roster-times.ts";

export type Roster = Pick<Rules, "roster" | "assignments" | "rosterNotes" | "timeNotes">;

export interface RosterOptions {
  /** The slugs, to find their columns in Canvas's gradebook. */
  readonly katas: readonly string[];
  /** The encoding to use if the file is not in Unicode. */
  readonly encoding?: string | undefined;
}

type Platform = RosterLine["platform"];

/** The columns that can identify a student. */
const NAMING = ["student", "name", "lastName", "login", "email", "studentNumber"] as const;
const KEPT = {
  moodle: ["status", "grade", "maximum grade", "scale", "last modified (grade)"],
  canvas: ["sis user id", "sis login id", "section"],
};
/** The magic numbers of Excel, LibreOffice and Numbers files. */
const WORKBOOK = /^(?:504b0304|d0cf11e0)/;
const MAX_SHOWN_HEADINGS = 12;

/** @throws KataError `roster-unreadable` */
export function readRoster(path: string, shownAs: string, options: RosterOptions): Roster {
  try {
    return parseRoster(readInput(path, MAX_BYTES.roster), options);
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT";
    const why = isMissing ? "it does not exist" : describeFileError(error);
    throw new KataError("roster-unreadable", { file: shownAs, why }, error);
  }
}

/** @throws Error that says what is wrong with the roster, and where. */
export function parseRoster(bytes: Buffer, { katas, encoding }: RosterOptions): Roster {
  if (WORKBOOK.test(bytes.toString("hex", 0, 4)))
    throw new Error("it is a workbook or an archive; save the spreadsheet as CSV");
  const table = readTable(decodeRoster(bytes, encoding), isKnownHeading);
  const columns = new Columns(table);
  if (!NAMING.some((fact) => columns.has(...HEADINGS[fact]))) {
    const found = table.headings.filter(Boolean).map((heading) => `"${heading.slice(0, 60)}"`);
    const shown = abbreviateList(found, MAX_SHOWN_HEADINGS);
    throw new Error(`it has no column "student". Its headings are ${shown}`);
  }
  const platform = platformOf(table, columns);
  const assignments = platform === "canvas" ? canvasAssignments(table, katas) : [];
  const kept = [...(platform ? KEPT[platform] : []), ...assignments.map((it) => it.heading)];
  const times = new RosterTimes(table, columns);
  const nameless: string[] = [];
  const lines = table.rows.flatMap((row) => {
    const person = isPointsRow(row) ? undefined : personIn(row, columns, platform);
    // Canvas has rows about the assignments above its students.
    if (person === undefined && platform !== "canvas") nameless.push(`${row.line}`);
    if (person === undefined) return [];
    const cells = kept.map((heading) => [heading, columns.cell(row, heading)] as const);
    const line: RosterLine = {
      ...person,
      ...times.of(row, person.student),
      kept: Object.fromEntries(cells.filter(([, cell]) => cell !== "")),
    };
    return [{ row, line }];
  });
  if (lines.length === 0) throw new Error("it has no student below its headings");
  const { roster, repeated } = withoutRepeats(lines);
  const rosterNotes = [
    repeated.length > 0 && `On the roster twice, and counted once: ${abbreviateList(repeated)}.`,
    nameless.length > 0 && `Lines of the roster that name no student: ${abbreviateList(nameless)}.`,
  ].filter((note) => note !== false);
  return { roster, assignments, rosterNotes, timeNotes: times.notes(platform !== undefined) };
}

function decodeRoster(bytes: Buffer, encoding: string | undefined): string {
  const error = encodingErrorOf(bytes);
  if (error === undefined) return decodeText(bytes);
  // The option also applies to the names in a zip, so a roster in Unicode ignores it.
  if (encoding !== undefined) return decodeText(bytes, encoding);
  throw new Error(
    `line ${error.line} ${error.why}; save it as "CSV UTF-8", or name its encoding, as in --encoding windows-1252`,
  );
}

function platformOf({ rows }: Table, columns: Columns): Platform {
  if (columns.has("identifier") && columns.has("grade", "maximum grade")) return "moodle";
  const isCanvas = columns.has("id") && (columns.has("sis login id") || rows.some(isPointsRow));
  return isCanvas ? "canvas" : undefined;
}

function personIn(
  row: Row,
  columns: Columns,
  platform: Platform,
): Omit<RosterLine, "kept"> | undefined {
  const facts = (...wanted: Fact[]): string[] => columns.facts(row, ...wanted);
  const parts = [facts("firstName")[0], facts("lastName")[0]].filter(Boolean);
  const joined = platform === "canvas" ? parts.toReversed().join(", ") : parts.join(" ");
  const name = facts("name")[0] ?? (joined || undefined);
  const student = facts("student")[0] ?? name ?? facts("login", "email", "studentNumber")[0];
  if (student === undefined) return undefined;
  // Moodle writes "Participant 123".
  const participant = /\d+$/.exec(columns.cell(row, "identifier"))?.[0];
  const ids = platform === "canvas" ? facts("id") : facts("id", "studentNumber");
  // Some tools save a column of whole numbers as 101.0.
  const id = ids[0]?.replace(/^(\d+)[.,]0+$/, "$1");
  return {
    student,
    name: platform === "canvas" ? student : name,
    id: platform === "moodle" ? participant : id,
    platform,
    aliases: [...facts("email", "login"), ...ids.slice(1)],
    group: facts("group")[0],
  };
}

/** @throws Error if two lines for one student differ. */
function withoutRepeats(lines: readonly { row: Row; line: RosterLine }[]): {
  roster: RosterLine[];
  repeated: string[];
} {
  const seen = new Map<string, (typeof lines)[number]>();
  const repeated = new Set<string>();
  for (const { row, line } of lines) {
    const { student, id, platform, aliases } = line;
    const key = JSON.stringify(platform && id ? id : [student.toLowerCase(), id, aliases]);
    const first = seen.get(key);
    if (first === undefined) seen.set(key, { row, line });
    else if (isDeepStrictEqual(first.line, line)) repeated.add(student);
    else {
      throw new Error(
        `it has ${student} twice, in lines ${first.row.line} and ${row.line}; ` +
          'delete one, or tell them apart in a column "id"',
      );
    }
  }
  return { roster: [...seen.values()].map(({ line }) => line), repeated: [...repeated] };
}
