import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { KataError, createFile, isVacant } from "../../../graders/index.ts";
import {
  type Worksheet,
  parseWorksheet,
} from "../../../graders/worksheet/document/parse-worksheet.ts";
import { MAX_WORKSHEET_BYTES, SLOT_IDS } from "../../../graders/worksheet/document/slots.ts";
import { shellWord } from "../../terminal/shell-word.ts";
import { saveFile } from "../../workspace/save-file.ts";
import { cannotWrite } from "../../workspace/write-problem.ts";
import type { SheetView } from "./conduct.ts";

/** The files of one session. */
export interface InterviewFolder {
  readonly dir: string;
  /** One line for each event. */
  readonly log: string;
  /** What the candidate fills in meanwhile. */
  readonly worksheet: string;
  /** The same as it was when the twist came. */
  readonly beforeTwist: string;
  readonly report: string;
  /** The interviewer's script, in a pair. */
  readonly script: string;
}

export function interviewFolder(dir: string): InterviewFolder {
  return {
    dir,
    log: join(dir, "session.jsonl"),
    worksheet: join(dir, "worksheet.md"),
    beforeTwist: join(dir, "worksheet-at-twist.md"),
    report: join(dir, "report.md"),
    script: join(dir, "interviewer.txt"),
  };
}

/** The folder that a `--resume` names: itself, or the log in it. */
export function resumedFolder(path: string): InterviewFolder {
  const isLog = existsSync(path) ? statSync(path).isFile() : path.endsWith(".jsonl");
  return interviewFolder(isLog ? dirname(path) : path);
}

/** @throws KataError `session-exists`, `cannot-write` */
export function createFolder(folder: InterviewFolder, worksheet: string, shown: string): void {
  if (!isVacant(folder.log))
    throw new KataError("session-exists", { dir: shown, quoted: shellWord(shown) });
  try {
    createFile(folder.worksheet, worksheet);
  } catch (error) {
    throw cannotWrite(shown, error);
  }
}

/** Keeps a worksheet as it is now; without one that can be read there is nothing to keep. */
export function copySheet(from: string, to: string): void {
  if (readSheet(from) !== undefined) saveFile(to, readFileSync(from, "utf8"));
}

/** Undefined when there is none that can be read. */
export function readSheet(file: string): Worksheet | undefined {
  try {
    if (statSync(file).size > MAX_WORKSHEET_BYTES) return undefined;
    return parseWorksheet(readFileSync(file, "utf8"));
  } catch {
    return undefined;
  }
}

/** What is blank in the worksheet now; all of it when it cannot be read. */
export function viewSheet(file: string): SheetView {
  const sheet = readSheet(file);
  const isSlotBlank = (id: string): boolean => {
    const slot = SLOT_IDS.find((known) => known === id);
    return slot === undefined || (sheet?.slots.get(slot)?.body ?? "").trim() === "";
  };
  return {
    rows: sheet?.rows ?? new Map(),
    isBlank: (id) => {
      const row = sheet?.rows.get(id);
      return row === undefined ? isSlotBlank(id) : row.answer === "" && row.how === "";
    },
  };
}
