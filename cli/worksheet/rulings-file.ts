import { z } from "zod";
import { EXIT, KataError, canonicalPath } from "../../graders/index.ts";
import type { Ruling } from "../../graders/worksheet/grading/rulings.ts";
import { saveFile } from "../workspace/save-file.ts";
import { readState } from "../workspace/state-file.ts";
import { withLock } from "../workspace/with-lock.ts";

const Rulings = z.array(
  z.looseObject({
    id: z.string(),
    ruling: z.enum(["accept", "reject"]),
    by: z.string(),
    at: z.string(),
    text: z.string().exactOptional(),
    system: z.string().exactOptional(),
  }),
);

/** Where rulings about a worksheet are kept: beside it. */
export function rulingsFile(file: string): string {
  return `${file.replace(/\.md$/, "")}.rulings.json`;
}

/**
 * Rulings of earlier grades, oldest first; none when there is no file.
 * @throws KataError `worksheet-unreadable`
 */
export function readRulings(file: string): Ruling[] {
  const next = "Your worksheet is fine. Fix these rulings, or remove the file to do without them.";
  // Scripts know this case by the worksheet's error code, whose own words do not fit.
  const damaged = (why: string): KataError =>
    Object.assign(new KataError("state-damaged", { file, why, next }), {
      code: "worksheet-unreadable",
      exit: EXIT.ungradable,
    });
  return readState(file, Rulings, damaged) ?? [];
}

/** Adds rulings, in place of earlier ones on the same line. @throws KataError `cannot-write` */
export function addRulings(file: string, added: readonly Ruling[]): void {
  const isReplaced = ({ id, text, system }: Ruling): boolean =>
    added.some(
      (it) => it.id === id && (text === undefined || (it.text === text && it.system === system)),
    );
  // A link to a group's rulings stays one. What it leads to is read first, so it is no other file.
  const target = canonicalPath(file);
  withLock(target, () => {
    const all = [...readRulings(target).filter((ruling) => !isReplaced(ruling)), ...added];
    saveFile(target, `${JSON.stringify(all, null, 2)}\n`);
  });
}
