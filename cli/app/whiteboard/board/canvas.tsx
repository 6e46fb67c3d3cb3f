import { Background, ReactFlow, useReactFlow } from "@xyflow/react";
import { type KeyboardEvent, type ReactElement, useEffect, useRef, useState } from "react";
import { BOX_KINDS } from "../../../../graders/designs/definition/capacities.ts";
import type { Box } from "../../../../graders/designs/graph/design.ts";
import { IconButton } from "../../controls/icon.tsx";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { StepMenu } from "../steps/step-menu.tsx";
import { removeBox } from "../../../../graders/designs/edit/edit-boxes.ts";
import { type Point, writePositions } from "../../../../graders/designs/edit/positions.ts";
import { ArrowEdge } from "./arrow-edge.tsx";
import { boxLook, edgesOf } from "./board-elements.ts";
import { BoxNode, type BoxNodeType } from "./box-node.tsx";
import { BOX, routed } from "../layout/lay-out.ts";
import { KIND_TYPE, useAddBox } from "./palette.tsx";
import { useFit } from "./use-fit.ts";
import { useLayout } from "../state/use-layout.ts";
import { EventBar } from "./event-bar.tsx";
import { Invitation } from "./invitation.tsx";
import { keepingPlaces } from "../layout/keep-places.ts";

const NODE_TYPES = { box: BoxNode };
const EDGE_TYPES = { arrow: ArrowEdge };
const KEY_STEP = 20;
const MOVES: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -KEY_STEP, y: 0 },
  ArrowRight: { x: KEY_STEP, y: 0 },
  ArrowUp: { x: 0, y: -KEY_STEP },
  ArrowDown: { x: 0, y: KEY_STEP },
};

export function Canvas({ playing }: { readonly playing: number | undefined }): ReactElement {
  const whiteboard = useWhiteboard();
  const { sheet, board, diagram, setUi } = whiteboard;
  const tracing = useTracing();
  const addBox = useAddBox();
  const flow = useReactFlow();
  const frame = useRef<HTMLDivElement>(null);
  const { arrows, layout: resting, pinned } = useLayout();
  const fit = useFit(frame, resting, pinned.size === 0);
  const [dragged, setDragged] = useState<readonly [string, Point]>();
  const [refusal, setRefusal] = useState<string>();
  useEffect(() => setRefusal(undefined), [sheet.text, whiteboard.ui.plays]);
  const layout = dragged ? routed(new Map([...resting.positions, dragged]), arrows) : resting;

  // All boxes are pinned with the first, or the others would rearrange themselves around it.
  const move = (name: string, to: Point, source?: string): void =>
    sheet.edit((text) => writePositions(text, new Map([...resting.positions, [name, to]])), source);
  const onKeyDown = ({ name }: Box, event: KeyboardEvent): void => {
    const [step, at] = [MOVES[event.key], layout.positions.get(name)];
    if (step !== undefined && at !== undefined) {
      event.preventDefault();
      move(name, { x: at.x + step.x, y: at.y + step.y }, `move ${name}`);
    } else if (event.key === "Delete" || event.key === "Backspace") {
      sheet.edit(keepingPlaces((text) => removeBox(text, name)));
      frame.current?.focus();
    }
  };

  const active = {
    caller: tracing.isTracing ? tracing.caller?.name : undefined,
    reached: diagram?.steps[playing ?? -1]?.to,
  };
  const nodes = board.boxes.map((box, index): BoxNodeType => ({
    id: String(index),
    type: "box",
    position: layout.positions.get(box.name) ?? { x: 0, y: 0 },
    ...BOX,
    measured: BOX,
    data: {
      ...boxLook(whiteboard, box, active),
      onClick: () =>
        tracing.isTracing ? tracing.click(box) : setUi({ box: box.name, tab: "box" }),
      onKeyDown: (event) => onKeyDown(box, event),
    },
  }));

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
          addBox(kind, (name) => new Map([...resting.positions, [name, corner]]));
        }}
      >
        <ReactFlow
          aria-label="Board. Enter picks a box, the arrow keys move it, and Delete removes it."
          nodes={nodes}
          edges={edgesOf(whiteboard, arrows, layout, playing)}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          // A box is a button, which does its own selecting and keys.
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
          onNodeDrag={(_, { data, position }) => setDragged([data.box.name, position])}
          onNodeDragStop={(_, { data, position }) => {
            move(data.box.name, position);
            setDragged(undefined);
          }}
          onConnect={({ source, target }) => {
            const [from, to] = [board.boxes[Number(source)], board.boxes[Number(target)]];
            if (from !== undefined && to !== undefined) setRefusal(tracing.drag(from, to));
          }}
          onPaneClick={() => setUi({ box: undefined })}
        >
          <Background gap={20} size={1.4} />
        </ReactFlow>
        <Invitation refusal={refusal} />
        {nodes.some(({ data }) => data.verdict?.size?.isStated === false) && (
          <p className="footnote">* Sized by kata. Click the box to set your own size.</p>
        )}
        <StepMenu layout={layout} />
      </div>
      <div className="board-foot">
        <IconButton icon="plus" label="Zoom in" onClick={() => void flow.zoomIn()} />
        <IconButton icon="minus" label="Zoom out" onClick={() => void flow.zoomOut()} />
        <IconButton icon="fit" label="Show all boxes" onClick={fit} />
        <button
          type="button"
          aria-disabled={pinned.size === 0}
          onClick={() => sheet.edit((it) => writePositions(it, new Map()))}
        >
          Tidy up
        </button>
        <EventBar />
      </div>
    </>
  );
}
