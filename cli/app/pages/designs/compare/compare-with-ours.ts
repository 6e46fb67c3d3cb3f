import {
  compareDesigns,
  type Comparison,
  ourSheetLike,
  type Pair,
  readSheet,
  type System,
} from "../../../../../graders/designs/index.ts";
import { sheetSubject } from "../../../../../graders/worksheets/index.ts";

/** Why there is nothing to put side by side. */
export type Obstacle = "unusable" | "blank";

interface Compared {
  /** The user's sheet, and ours. */
  readonly texts: Pair<string>;
  readonly comparison: Comparison;
}

export function compareWithOurs(system: System, text: string): Compared | Obstacle {
  const { worksheet, board } = readSheet(text);
  const { front, rows } = worksheet;
  if (front?.system !== system.slug) return "unusable";
  const subject = sheetSubject(system, worksheet);
  const ours = ourSheetLike(subject, front, rows);
  const comparison = compareDesigns(subject, [worksheet, readSheet(ours).worksheet]);
  const isDrawn = board.diagrams.some(({ steps }) => steps.length > 0);
  if (!isDrawn && comparison.gaps[0].unreadable.length === 0) return "blank";
  return { texts: [text, ours], comparison };
}
