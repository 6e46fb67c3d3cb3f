import {
  diagramAt,
  type ReportedFinding,
  type Place,
  readBoard,
  type ShownDesign,
  type WalkThroughStage,
  type System,
  readSheet,
} from "../../../../graders/designs/index.ts";
import type { Highlight, ViewerMarks } from "../../whiteboard/viewer/viewer-props.ts";
import { culpritsOf } from "./stage-state.ts";
import { changedSteps } from "./step-changes.ts";
import { sheetSubject } from "../../../../graders/worksheets/index.ts";

/** Highlights the learner's pick and the correct answers. */
export function answerMarks(
  stage: WalkThroughStage,
  pick: string | number | undefined,
): ViewerMarks {
  const [boxes, steps] = [new Map<string, Highlight>(), new Map<number, Highlight>()];
  const mark = (place: string | number, highlight: Highlight): unknown =>
    typeof place === "string" ? boxes.set(place, highlight) : steps.set(place, highlight);
  if (pick !== undefined) mark(pick, "picked");
  for (const place of culpritsOf(stage)) mark(place, stage.askedFor ? "here" : "right");
  return { boxes, steps };
}

export function pointedMarks(place: Place): ViewerMarks {
  return typeof place === "string"
    ? { boxes: new Map([[place, "here"]]) }
    : { steps: new Map([[place, "here"]]) };
}

/** The boxes and steps that are new or changed. */
export function changeMarks(system: System, before: ShownDesign, design: ShownDesign): ViewerMarks {
  const [boxes, steps] = [new Map<string, Highlight>(), new Map<number, Highlight>()];
  for (const change of design.changes) {
    if (change.kind === "box-added") boxes.set(change.box, "new");
    if (change.kind === "box-changed") boxes.set(change.box, "changed");
  }
  const subject = sheetSubject(system, readSheet(design.sheet).worksheet);
  for (const { step, isNew } of subject ? changedSteps(subject, before.sheet, design.sheet) : [])
    if (!steps.has(step.line)) steps.set(step.line, isNew ? "new" : "changed");
  return { boxes, steps };
}

/** The checks whose findings are about a box's load. */
const LOAD_CHECKS: readonly string[] = [
  "peak",
  "zone",
  "region",
  "coldCache",
  "slowProvider",
  "hotKey",
  "shardKeys",
  "machine",
];

/**
 * A design's findings, moved to the box or step that the learner should look at. As graded, a crash points at the
 * lost step, and a wrong answer at no step.
 */
export function markedFindings(
  { sheet, findings }: ShownDesign,
  shownDiagram: string | undefined,
  culprit?: string | number,
): ReportedFinding[] {
  const board = readBoard(sheet);
  const request = board.diagrams.find(({ id }) => id === shownDiagram)?.line;
  const placeOf = ({
    check,
    line = 0,
    box,
  }: ReportedFinding): Pick<ReportedFinding, "line" | "box"> => {
    if (typeof culprit === "string") return { line: request, box: culprit };
    if (culprit !== undefined)
      return { line: culprit, box: LOAD_CHECKS.includes(check) ? box : undefined };
    return { line: diagramAt(board, line) ? line : request, box };
  };
  return findings.map((finding) => ({ ...finding, ...placeOf(finding), isGate: true }));
}
