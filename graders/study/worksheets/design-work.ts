import { statSync } from "node:fs";
import { join } from "node:path";
import type { WorksheetReport } from "../../designs/review/points/worksheet-report.ts";
import { KataError } from "../../model/kata-error.ts";
import { openSystem } from "../../designs/authoring/open/open-system.ts";
import { parseWorksheet } from "../../designs/sheet/document/parse-worksheet.ts";
import { gradeWorksheet } from "../../compat/grade-worksheet.ts";
import { interviewFolder, readSheetFile } from "../../rounds/design/interview-folder.ts";
import { pointsOf } from "../../rounds/design/report/score-round.ts";
import { readSessionLog } from "../../rounds/design/session-log.ts";
import { type CalendarDate, dateOf } from "../calendar-date.ts";
import { PASS_MARK_PERCENT } from "../../designs/review/points/pass-mark.ts";
import { namesIn } from "../../files/look-up.ts";

/** A worksheet or an interview. The history does not record them, so their files are read. */
export interface DesignWork {
  readonly name: string;
  readonly state: string;
  /** When it was last changed. */
  readonly date: CalendarDate;
}

export interface SheetStanding {
  readonly system: string;
  readonly title: string;
  readonly state: string;
  /** Out of 100. */
  readonly points: number;
  /** Whether load flows through at least three boxes. */
  readonly isDrawn: boolean;
  /** Whether the design survives its load and failures, whatever the rest of the sheet earns. */
  readonly holdsUp: boolean;
}

export async function worksheetsIn(workspace: string): Promise<(DesignWork & SheetStanding)[]> {
  const names = namesIn(join(workspace, "worksheets")).filter((name) =>
    /(?<!\.(?:answers|shared))\.md$/.test(name),
  );
  const rows = names.map(async (name) => {
    const file = join(workspace, "worksheets", name);
    const standing = await sheetStanding(workspace, file);
    return standing === undefined
      ? []
      : [{ name, ...standing, date: dateOf(statSync(file).mtime) }];
  });
  return (await Promise.all(rows)).flat();
}

/** Undefined if the file is no worksheet. */
export async function sheetStanding(
  workspace: string,
  file: string,
): Promise<SheetStanding | undefined> {
  const sheet = parseWorksheet(readSheetFile(file) ?? "");
  if (sheet.front === undefined) return undefined;
  const { system } = sheet.front;
  try {
    const report = gradeWorksheet(await openSystem(workspace, system), sheet, {
      hints: false,
      threshold: PASS_MARK_PERCENT,
    });
    const { design } = report;
    const points = pointsOf(report);
    return {
      system,
      title: report.title,
      points,
      isDrawn:
        design === null ? report.diagram.isDrawn : design.hasLoad && design.boxes.length >= 3,
      holdsUp: design === null ? report.reached : design.missedGates.length === 0,
      state: stateOf(report),
    };
  } catch (error) {
    if (!(error instanceof KataError)) throw error;
    return {
      system,
      title: system,
      points: 0,
      isDrawn: false,
      holdsUp: false,
      state: "cannot be graded",
    };
  }
}

/** A design has no score to show until its sheet passes. */
function stateOf(report: WorksheetReport): string {
  if (report.reached) return `${pointsOf(report)} points, passes`;
  return report.design === null
    ? `${pointsOf(report)} points, does not pass yet`
    : "does not pass yet";
}

export function interviewsIn(workspace: string): DesignWork[] {
  return namesIn(join(workspace, "interviews")).flatMap((folder) => {
    const { log } = interviewFolder(join(workspace, "interviews", folder));
    try {
      const [{ setup }, ...events] = readSessionLog(log);
      const minutes = Math.round((events.at(-1)?.at ?? 0) / 60_000);
      const state = `${events.some(({ kind }) => kind === "done") ? "finished" : "stopped"} after ${minutes} min`;
      return [
        { name: `${setup.system}, ${setup.level}`, state, date: dateOf(statSync(log).mtime) },
      ];
    } catch (error) {
      if (error instanceof KataError) return []; // Not an interview.
      throw error;
    }
  });
}
