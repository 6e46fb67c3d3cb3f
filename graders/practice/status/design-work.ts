import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { KataError } from "../../content/model/kata-error.ts";
import { SLOT_IDS } from "../../worksheet/document/slots.ts";
import {
  interviewFolder,
  readSheet,
  viewSheet,
} from "../../worksheet/interview/interview-folder.ts";
import { readSessionLog } from "../../worksheet/interview/session-log.ts";
import { type CalendarDate, dateOf } from "../schedule/calendar-date.ts";

/** A worksheet or an interview. The history does not record them, so their files are read. */
export interface DesignWork {
  readonly name: string;
  readonly state: string;
  /** When it was last changed. */
  readonly date: CalendarDate;
}

export function worksheetsIn(workspace: string): DesignWork[] {
  return namesIn(join(workspace, "worksheets")).flatMap((name) => {
    const file = join(workspace, "worksheets", name);
    if (!name.endsWith(".md") || readSheet(file)?.front === undefined) return [];
    const { isBlank } = viewSheet(file);
    const state = `${SLOT_IDS.filter((id) => !isBlank(id)).length} of ${SLOT_IDS.length} sections filled`;
    return [{ name, state, date: dateOf(statSync(file).mtime) }];
  });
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

function namesIn(dir: string): string[] {
  return statSync(dir, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(dir).sort() : [];
}
