import {
  type Board,
  type JudgedDesign,
  judgedDesign,
  readSheet,
  statementOf,
  type Subject,
  type System,
  type Worksheet,
} from "../../../../../graders/designs/index.ts";

import { sheetSubject } from "../../../../../graders/worksheets/index.ts";

/** A design that can be computed and drawn beside others. */
export interface Design extends JudgedDesign {
  readonly subject: Subject;
  readonly worksheet: Worksheet;
  readonly board: Board;
}

/** Why a worksheet cannot be computed or drawn beside the others. */
export interface Obstacle {
  readonly why: string;
  /** Whether the full whiteboard can still show it. */
  readonly canOpen: boolean;
}

/** Size limits, well above any real design. Laying out a larger board would freeze the page. */
const MAX_BOXES = 40;
const MAX_STEPS = 250;

/** Reads and judges another member's worksheet. It never throws, so that one bad worksheet cannot break the page. */
export function readDesign(system: System, text: string): Design | Obstacle {
  try {
    return judge(system, text);
  } catch {
    return { why: "kata cannot compute this worksheet. Ask for a new share.", canOpen: false };
  }
}

function judge(system: System, text: string): Design | Obstacle {
  const { worksheet, board } = readSheet(text);
  if (worksheet.front?.system !== system.slug)
    return {
      why: "This is not a worksheet for this problem. Ask for a new share.",
      canOpen: false,
    };
  const subject = sheetSubject(system, worksheet);
  const steps = board.diagrams.flatMap((it) => it.steps);
  if (board.boxes.length > MAX_BOXES || steps.length > MAX_STEPS)
    return { why: "This design is too large to show beside others.", canOpen: true };
  const judged = judgedDesign(subject, worksheet);
  const [problem] = judged.gaps.unreadable;
  if (problem !== undefined)
    return {
      why: `kata cannot read line ${problem.line} of this worksheet. ${statementOf(problem)}`,
      canOpen: true,
    };
  if (steps.length === 0) return { why: "This worksheet has no request drawn yet.", canOpen: true };
  return { ...judged, subject, worksheet, board };
}
