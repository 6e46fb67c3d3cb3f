import { useMemo } from "react";
import type { Whiteboard } from "../state/whiteboard.ts";
import type { ArrowEdgeType } from "./arrow-edge.tsx";
import { arrowShape } from "../layout/arrow-shape.ts";
import type { Arrow } from "../layout/board-links.ts";
import { type Layout, isSameLink } from "../layout/lay-out.ts";
import { markOf } from "./marks.ts";
import { placeLabels } from "../layout/place-labels.ts";
import { labelsOn } from "./step-labels.ts";
import { outcomeOf } from "./path-outcome.ts";
import { useUnchanged } from "./use-unchanged.ts";

/** The arrows, with the selected request lit. Their geometry is kept while nothing moves. */
export function useEdges(
  whiteboard: Whiteboard,
  arrows: readonly Arrow[],
  layout: Layout,
  playing: number | undefined,
): ArrowEdgeType[] {
  const { board, diagram, ui, run, outcome } = whiteboard;
  const { menu } = ui;
  const isNew = menu !== undefined && !arrows.some((it) => isSameLink(it, menu));
  const all = useUnchanged(isNew ? [...arrows, { ...menu, isHandOff: false }] : arrows);
  const times = outcomeOf(whiteboard, diagram)?.latency?.msByLine;
  const labels = all.map((arrow) => labelsOn(whiteboard, arrow, times));
  const lines = useUnchanged(labels.map((own) => own.map(({ text, time }) => text + time)));
  const shapes = useMemo(() => all.map((arrow) => arrowShape(layout, arrow)), [all, layout]);
  const places = useMemo(
    () =>
      placeLabels(
        shapes.map((shape, at) => ({ spots: shape?.spots ?? [], lines: lines[at] ?? [] })),
        [...layout.positions.values()],
      ),
    [shapes, lines, layout],
  );

  const lit = [...(diagram?.steps ?? []).entries()].filter(([, { isReply }]) => !isReply);
  const faultyLines = new Set(
    run?.findings.filter((it) => markOf([it]) === "fault").map(({ line }) => line),
  );
  const faulty = board.diagrams
    .flatMap((it) => it.steps)
    .filter(({ line }) => faultyLines.has(line));
  const up = new Set(outcome?.boxes.filter(({ isDown }) => !isDown).map(({ name }) => name));
  // A name may be any text, and React Flow puts its IDs into selectors.
  const nodeId = (name: string): string => String(board.boxes.findIndex((it) => it.name === name));
  const edges = all.flatMap((arrow, index): ArrowEdgeType | [] => {
    const shape = shapes[index];
    if (shape === undefined) return [];
    const own = lit.filter(([, step]) => isSameLink(step, arrow));
    const isCurrent = menu
      ? isSameLink(arrow, menu)
      : own.some(([at]) => at === (playing ?? ui.step));
    return {
      id: String(index),
      type: "arrow",
      source: nodeId(arrow.from),
      target: nodeId(arrow.to),
      ariaLabel: `${arrow.from} calls ${arrow.to}`,
      data: {
        shape,
        isHandOff: own.length === 0 ? arrow.isHandOff : own.every(([, it]) => it.arrow !== "solid"),
        state: isCurrent ? "current" : own.length > 0 ? "lit" : lit.length > 0 ? "dimmed" : "",
        hasFault: faulty.some((it) => isSameLink(it, arrow)),
        hasLoad: up.has(arrow.from) && up.has(arrow.to),
        labels: labels[index] ?? [],
        labelsAt: places[index] ?? shape.middle,
      },
    };
  });
  return useUnchanged(edges);
}
