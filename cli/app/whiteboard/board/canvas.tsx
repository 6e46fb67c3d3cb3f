import { Background, ReactFlow, useReactFlow, type Connection } from "@xyflow/react";
import { type ReactElement, useEffect, useRef, useState } from "react";
import { BOX_KINDS, findBox, type Point } from "../../../../graders/designs/index.ts";
import { IconButton } from "../../controls/icon.tsx";
import { EstimatePanel } from "../coach/estimate-panel.tsx";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { StepMenu } from "../steps/step-menu.tsx";
import { ArrowEdge } from "./arrow-edge.tsx";
import { useEdges } from "./use-edges.ts";
import { boxLook } from "./box-look.ts";
import { BoxNode, type BoxNodeType } from "./box-node.tsx";
import { BOX, boxHeight } from "../layout/box-size.ts";
import { arrowLooks } from "./arrow-look.ts";
import { sceneOf } from "./scene.ts";
import { KIND_TYPE } from "./palette.tsx";
import { useAddBox } from "../actions/use-add-box.ts";
import { useFit } from "./use-fit.ts";
import { useLayout } from "../state/use-layout.ts";
import { EventBar } from "./event-bar.tsx";
import { Invitation } from "./invitation.tsx";
import { placeBox } from "../layout/keep-places.ts";
import { useStableCallback } from "../../controls/use-stable-callback.ts";
import { useUnchanged } from "../state/use-unchanged.ts";
import { useDispatch } from "../state/use-ui.ts";
import { ActionButton } from "../actions/action-button.tsx";
import { pageActions } from "../actions/page-actions.ts";

const NODE_TYPES = { box: BoxNode };
const EDGE_TYPES = { arrow: ArrowEdge };

export function Canvas({ playing }: { readonly playing: number | undefined }): ReactElement {
  const whiteboard = useWhiteboard();
  const { sheet, board, diagram } = whiteboard;
  const dispatch = useDispatch();
  const tracing = useTracing();
  const addBox = useAddBox();
  const flow = useReactFlow();
  const frame = useRef<HTMLDivElement>(null);
  const { positions, isTidy } = useLayout();
  const [dragged, setDragged] = useState<readonly [string, Point]>();
  const [refusal, setRefusal] = useState<string>();
  useEffect(() => setRefusal(undefined), [sheet.text, whiteboard.ui.plays]);

  const active = {
    caller: tracing.isTracing ? tracing.caller?.name : undefined,
    reached: diagram?.steps[playing ?? -1]?.to,
  };
  const boxes = board.boxes.map((box) => boxLook(whiteboard, box, active));
  const arrows = arrowLooks(whiteboard, playing);
  const scene = useUnchanged(sceneOf(boxes, arrows, positions));
  const fit = useFit(frame, scene, isTidy);
  // React Flow renders a node or an edge again if it is a new object, and all of them if a handler is.
  const nodes = useUnchanged(
    boxes.map((data, index): BoxNodeType => {
      const size = { width: BOX.width, height: boxHeight(data.name) };
      const position = dragged?.[0] === data.name ? dragged[1] : positions.get(data.name);
      return {
        id: String(index),
        type: "box",
        position: position ?? { x: 0, y: 0 },
        ...size,
        measured: size,
        data,
      };
    }),
  );
  const edges = useEdges(scene, arrows, dragged);
  const onNodeClick = useStableCallback((_: unknown, { data }: BoxNodeType) => {
    const box = findBox(board, data.name);
    if (box !== undefined && tracing.isTracing) tracing.click(box);
    else dispatch.selectBox(data.name);
  });
  const onNodeDrag = useStableCallback((_: unknown, { data, position }: BoxNodeType) =>
    setDragged([data.name, position]),
  );
  const onNodeDragStop = useStableCallback((_: unknown, { data, position }: BoxNodeType) => {
    sheet.edit((text) => placeBox(text, data.name, () => position));
    setDragged(undefined);
  });
  const onConnect = useStableCallback(({ source, target }: Connection) => {
    const [from, to] = [board.boxes[Number(source)], board.boxes[Number(target)]];
    if (from !== undefined && to !== undefined) setRefusal(tracing.drag(from, to));
  });

  return (
    <>
      <div
        ref={frame}
        className={tracing.isTracing ? "canvas tracing" : "canvas"}
        tabIndex={-1}
        onDragOver={(event) => event.preventDefault()}
        onDrop={({ dataTransfer, clientX, clientY }) => {
          const kind = BOX_KINDS.find((it) => it === dataTransfer.getData(KIND_TYPE));
          if (kind === undefined) return;
          const { x, y } = flow.screenToFlowPosition({ x: clientX, y: clientY });
          const corner = { x: x - BOX.width / 2, y: y - BOX.height / 2 };
          addBox(kind, corner);
        }}
      >
        <ReactFlow
          aria-label="Board. Enter picks a box, the arrow keys move it, and Delete removes it."
          nodes={nodes}
          edges={edges}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          // A box is a button, and its keys are in `box-actions.ts`.
          nodesFocusable={false}
          edgesFocusable={false}
          elementsSelectable={false}
          disableKeyboardA11y
          deleteKeyCode={null}
          panActivationKeyCode={null}
          connectOnClick={false}
          connectionRadius={BOX.width / 2}
          nodeDragThreshold={5}
          zoomOnDoubleClick={false}
          minZoom={0.1}
          onNodeClick={onNodeClick}
          onNodeDrag={onNodeDrag}
          onNodeDragStop={onNodeDragStop}
          onConnect={onConnect}
          onPaneClick={dispatch.deselectBox}
        >
          <Background gap={20} size={1.4} />
        </ReactFlow>
        <Invitation refusal={refusal} />
        <EstimatePanel />
        {nodes.some(({ data }) => data.isSizedByKata) && (
          <p className="footnote">* Sized by kata. Click the box to set your own size.</p>
        )}
        <StepMenu positions={positions} />
      </div>
      <div className="board-foot">
        <IconButton icon="plus" label="Zoom in" onClick={() => void flow.zoomIn()} />
        <IconButton icon="minus" label="Zoom out" onClick={() => void flow.zoomOut()} />
        <IconButton icon="fit" label="Show all boxes" onClick={fit} />
        <ActionButton action={pageActions(whiteboard, dispatch).tidyUp} />
        <EventBar />
      </div>
    </>
  );
}
