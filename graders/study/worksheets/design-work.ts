import { statSync } from "node:fs";
import { basename, join } from "node:path";
import { KataError } from "../../model/kata-error.ts";
import { interviewFolder } from "../../rounds/design/interview-folder.ts";
import { readSessionLog } from "../../rounds/design/session-log.ts";
import { type CalendarDate, dateOf } from "../calendar-date.ts";
import { namesIn } from "../../files/look-up.ts";
import { cachedSheet } from "./cached-sheet.ts";
import { keepEarned } from "./design-milestones.ts";
import type { SheetStanding } from "./sheet-standing.ts";

/** A worksheet or an interview. The history does not record them, so their files are read. */
export interface DesignWork {
  readonly name: string;
  readonly state: string;
  /** When it was last changed. */
  readonly date: CalendarDate;
}

export interface SheetWork extends DesignWork, SheetStanding {
  /** Whether the design passes now, or did when it was graded before. */
  readonly hasPassed: boolean;
}

/**
 * The user's worksheets, each with its grade.
 * @param isCached whether to reuse a grade until the file changes. Safe only where the tasks cannot change.
 */
export async function worksheetsIn(
  workspace: string,
  { isCached = false } = {},
): Promise<SheetWork[]> {
  const names = namesIn(join(workspace, "worksheets")).filter((name) =>
    /(?<!\.(?:answers|shared))\.md$/.test(name),
  );
  const rows = names.map(async (name) => {
    const file = join(workspace, "worksheets", name);
    const standing = isCached
      ? await cachedSheet(workspace, basename(name, ".md"))
      : await (await import("./sheet-standing.ts")).sheetStanding(workspace, file);
    if (standing === undefined) return [];
    const { system, holdsUp } = standing;
    const hasPassed = name === `${system}.md` ? keepEarned(workspace, system, standing) : holdsUp;
    return [{ name, ...standing, hasPassed, date: dateOf(statSync(file).mtime) }];
  });
  return (await Promise.all(rows)).flat();
}

export interface InterviewWork extends DesignWork {
  readonly system: string;
  readonly level: string;
}

export function interviewsIn(workspace: string): InterviewWork[] {
  return namesIn(join(workspace, "interviews")).flatMap((folder) => {
    const { log } = interviewFolder(join(workspace, "interviews", folder));
    try {
      const [{ setup }, ...events] = readSessionLog(log);
      const minutes = Math.round((events.at(-1)?.at ?? 0) / 60_000);
      const state = `${events.some(({ kind }) => kind === "done") ? "finished" : "stopped"} after ${minutes} min`;
      const { system, level } = setup;
      const date = dateOf(statSync(log).mtime);
      return [{ name: `${system}, ${level}`, system, level, state, date }];
    } catch (error) {
      if (error instanceof KataError) return []; // Not an interview.
      throw error;
    }
  });
}
