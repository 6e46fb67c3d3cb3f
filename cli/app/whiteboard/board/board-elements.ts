import type { Box } from "../../../../graders/designs/graph/design.ts";
import type { PathOutcome } from "../../../../graders/designs/judge/what-if.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import type { Diagram } from "../../../../graders/designs/edit/read-board.ts";
import type { ArrowEdgeType } from "./arrow-edge.tsx";
import { arrowShape } from "../layout/arrow-shape.ts";
import type { Arrow } from "../layout/board-links.ts";
import { type Layout, isSameLink } from "../layout/lay-out.ts";
import { markOf } from "./marks.ts";
import { placeLabels } from "../layout/place-labels.ts";
import { labelsOn } from "./step-labels.ts";

export function outcomeOf(
  { outcome }: Whiteboard,
  diagram: Diagram | undefined,
): PathOutcome | undefined {
  if (diagram?.steps.length === 0) return undefined;
  return outcome?.paths.find(
    ({ request }) => request?.toLowerCase() === diagram?.id.toLowerCase() && request !== null,
  );
}

/** A name may be any text, and React Flow puts its IDs into selectors. */
function nodeId(boxes: readonly Box[], name: string): string {
  return String(boxes.findIndex((box) => box.name === name));
}

/** The arrows, with the selected request lit. */
export function edgesOf(
  whiteboard: Whiteboard,
  arrows: readonly Arrow[],
  layout: Layout,
  playing: number | undefined,
): ArrowEdgeType[] {
  const { board, diagram, ui, run, outcome } = whiteboard;
  const { menu } = ui;
  const isNew = menu !== undefined && !arrows.some((it) => isSameLink(it, menu));
  const all = isNew ? [...arrows, { ...menu, isHandOff: false }] : arrows;
  const lit = [...(diagram?.steps ?? []).entries()].filter(([, { isReply }]) => !isReply);
  const steps = board.diagrams.flatMap((it) => it.steps);
  const faulty = new Set(
    run?.findings.filter((it) => markOf([it]) === "fault").map(({ line }) => line),
  );
  const isUp = (name: string): boolean =>
    outcome?.boxes.find((it) => it.name === name)?.isDown === false;
  const times = outcomeOf(whiteboard, diagram)?.latency?.msByLine;
  const edges = all.flatMap((arrow, index) => {
    const shape = arrowShape(layout, arrow);
    if (shape === undefined) return [];
    const own = lit.filter(([, step]) => isSameLink(step, arrow));
    const isCurrent = menu
      ? isSameLink(arrow, menu)
      : own.some(([at]) => at === (playing ?? ui.step));
    return {
      id: String(index),
      type: "arrow",
      source: nodeId(board.boxes, arrow.from),
      target: nodeId(board.boxes, arrow.to),
      ariaLabel: `${arrow.from} calls ${arrow.to}`,
      data: {
        shape,
        isHandOff: own.length === 0 ? arrow.isHandOff : own.every(([, it]) => it.arrow !== "solid"),
        state: isCurrent ? "current" : own.length > 0 ? "lit" : lit.length > 0 ? "dimmed" : "",
        hasFault: steps.some((it) => faulty.has(it.line) && isSameLink(it, arrow)),
        hasLoad: isUp(arrow.from) && isUp(arrow.to),
        labels: labelsOn(whiteboard, arrow, times),
      },
    } as const;
  });
  const places = placeLabels(
    edges.map(({ data: { shape, labels } }) => ({
      spots: shape.spots,
      lines: labels.map(({ text, time }) => text + time),
    })),
    [...layout.positions.values()],
  );
  return edges.map((edge, at) => ({
    ...edge,
    data: { ...edge.data, labelsAt: places[at] ?? edge.data.shape.middle },
  }));
}
