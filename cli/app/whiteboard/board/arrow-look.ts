import { arrowsOf } from "../layout/board-links.ts";
import { type Link, isSameLink } from "../layout/link.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import { markOf } from "./marks.ts";
import { outcomeOf } from "./path-outcome.ts";
import { type StepLabel, labelsOn } from "./step-labels.ts";

/** What an arrow shows, wherever it runs. */
export interface ArrowLook extends Link {
  readonly isHandOff: boolean;
  readonly hasFault: boolean;
  readonly hasLoad: boolean;
  /** Its part in the selected request. */
  readonly state: "" | "dimmed" | "lit" | "current";
  readonly labels: readonly StepLabel[];
}

/** The arrows, with the selected request lit. */
export function arrowLooks(whiteboard: Whiteboard, playing?: number): ArrowLook[] {
  const { board, diagram, ui, run, outcome } = whiteboard;
  const { menu } = ui;
  const arrows = arrowsOf(board);
  const isNew = menu !== undefined && !arrows.some((it) => isSameLink(it, menu));
  const times = outcomeOf(whiteboard, diagram)?.latency?.msByLine;
  const lit = [...(diagram?.steps ?? []).entries()].filter(([, { isReply }]) => !isReply);
  const faultyLines = new Set(
    run?.findings.filter((it) => markOf([it]) === "fault").map(({ line }) => line),
  );
  const faulty = board.diagrams
    .flatMap((it) => it.steps)
    .filter(({ line }) => faultyLines.has(line));
  const up = new Set(outcome?.boxes.filter(({ isDown }) => !isDown).map(({ name }) => name));
  return (isNew ? [...arrows, { ...menu, isHandOff: false }] : arrows).map((arrow) => {
    const own = lit.filter(([, step]) => isSameLink(step, arrow));
    const isCurrent = menu
      ? isSameLink(arrow, menu)
      : own.some(([at]) => at === (playing ?? ui.step));
    return {
      from: arrow.from,
      to: arrow.to,
      isHandOff: own.length === 0 ? arrow.isHandOff : own.every(([, it]) => it.arrow !== "solid"),
      state: isCurrent ? "current" : own.length > 0 ? "lit" : lit.length > 0 ? "dimmed" : "",
      hasFault: faulty.some((it) => isSameLink(it, arrow)),
      hasLoad: up.has(arrow.from) && up.has(arrow.to),
      labels: labelsOn(whiteboard, arrow, times),
    };
  });
}
