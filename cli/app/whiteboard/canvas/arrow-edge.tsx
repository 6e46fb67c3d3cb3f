import { type Edge, EdgeLabelRenderer, type EdgeProps } from "@xyflow/react";
import type { ReactNode } from "react";
import type { DrawnArrow } from "../layout/arrows/draw-arrows.ts";
import { useDispatch } from "../state/use-ui.ts";
import { ArrowLabel } from "../board/arrow-label.tsx";
import { ArrowLine } from "../board/arrow-line.tsx";
import type { ArrowLook } from "../board/arrow-look.ts";

export type ArrowEdgeType = Edge<
  Pick<DrawnArrow, "points" | "label" | "caption"> & { readonly look: ArrowLook },
  "arrow"
>;

export function ArrowEdge({ data }: EdgeProps<ArrowEdgeType>): ReactNode {
  const dispatch = useDispatch();
  if (data === undefined) return undefined;
  const { look, points, label, caption } = data;
  return (
    <>
      <ArrowLine look={look} points={points} caption={caption} />
      <polyline className="arrow-target" points={points.map(({ x, y }) => `${x},${y}`).join(" ")} />
      {label && (
        <EdgeLabelRenderer>
          <ArrowLabel
            steps={look.labels}
            place={label}
            onClick={({ place: { diagram, step } }) =>
              diagram && dispatch.openEditor({ kind: "step", index: step }, diagram)
            }
          />
        </EdgeLabelRenderer>
      )}
    </>
  );
}
