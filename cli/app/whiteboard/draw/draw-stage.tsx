import { type ReactElement, useDeferredValue, useEffect, useMemo, useState } from "react";
import { BOX_KINDS, type Row } from "../../../../graders/designs/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { type ArrowLook, plainArrows } from "../board/arrow-look.ts";
import { RowName } from "../board/box-face.tsx";
import { plainBox } from "../board/box-look.ts";
import { Canvas } from "../canvas/canvas.tsx";
import type { Gestures } from "../canvas/use-gestures.ts";
import { NextButton } from "../frame/next-button.tsx";
import { isSameLink, type Link } from "../layout/link.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { OpenCard } from "./open-card.tsx";
import { Palette, paletteName, type Tool } from "./palette.tsx";
import { withInserted } from "./place-box.ts";
import { tableOf } from "./row-table.ts";
import { useDrawKeys } from "./use-draw-keys.ts";
import { type Drawing, useDrawing } from "./use-drawing.ts";

/** The stage for drawing boxes, arrows, data and notes. It shows no grading feedback. */
export function DrawStage(): ReactElement {
  const whiteboard = useWhiteboard();
  const { sheet, board, ui } = whiteboard;
  const dispatch = useDispatch();
  const drawing = useDrawing();
  const { card, open, select } = drawing;
  const [tool, setTool] = useState<Tool>("select");
  const [over, setOver] = useState<Link>();
  const pickTool = (next: Tool): void => {
    setTool(next);
    select(undefined);
  };
  useDrawKeys(drawing, () => pickTool("select"));
  useFocusOnSelection(card === undefined, ui.box);
  // Opening any card switches the Arrow tool off.
  if (tool === "arrow" && card !== undefined) setTool("select");

  const isOver = ({ from, to }: Link): boolean =>
    over !== undefined &&
    (isSameLink(over, { from, to }) || isSameLink(over, { from: to, to: from }));
  const selected =
    card?.type === "arrow" ? card.arrow : card?.type === "quick" ? card.spot.into : undefined;
  const marked = card?.type === "quick" ? card.spot.from : ui.box;
  const arrows = plainArrows(whiteboard).map((arrow): ArrowLook => ({
    ...arrow,
    state: isOver(arrow) ? "maybe" : "plain",
    isSelected: selected && isSameLink(arrow, selected),
  }));
  // Return to the Select tool after each arrow.
  const connect = (arrow: Link): void => {
    drawing.connect(arrow);
    setTool("select");
  };
  const onBoxClick = (box: string): void => {
    if (tool === "select" || ui.box === undefined) return select(box);
    connect({ from: ui.box, to: box });
  };
  const gestures: Gestures = {
    onConnect: connect,
    onEmptyPlace: (at, from) => open({ type: "quick", spot: { at, from } }),
    onBoxDoubleClick(box) {
      select(box);
      open({ type: "name" });
    },
    onNoteClick(index) {
      const note = board.sketch.notes[index];
      if (note !== undefined) open({ type: "note", index, note });
    },
    isUnconnected: (box) => !arrows.some(({ from, to }) => from === box || to === box),
    onOver: (arrow) => setOver((old) => (old && arrow && isSameLink(old, arrow) ? old : arrow)),
    onInsert: (box, arrow) => sheet.edit((text) => withInserted(text, box, arrow, drawing.dialect)),
    onDrop(data, at, into) {
      const kind = BOX_KINDS.find((known) => known === data);
      if (kind !== undefined) drawing.addBox(paletteName(kind), kind, { at, into }, false);
    },
  };
  const arrowPrompt =
    ui.box === undefined ? "Pick the box where the arrow starts." : "Pick the box where it ends.";
  const dropPrompt = over && `Drop it on the arrow from ${over.from} to ${over.to}.`;

  return (
    <Canvas
      boxes={board.boxes.map((box) => ({
        ...plainBox(whiteboard, box),
        isSelected: box.name === marked,
      }))}
      arrows={arrows}
      renderRow={
        tool === "select"
          ? (box, name) => <RowButton drawing={drawing} row={{ box, name }} />
          : undefined
      }
      gestures={gestures}
      onBoxClick={onBoxClick}
      onArrowClick={(arrow) => {
        select(undefined);
        open({ type: "arrow", arrow });
      }}
      // Dropping an arrow on the empty canvas opens quick add and also fires a click, which must not close it.
      onPaneClick={() => card?.type !== "quick" && select(undefined)}
    >
      {tool === "select" && <OpenCard drawing={drawing} />}
      <Palette
        drawing={drawing}
        tool={tool}
        onTool={pickTool}
        prompt={tool === "arrow" ? arrowPrompt : dropPrompt}
      />
      <NextButton onClick={() => dispatch.showStage("trace")}>Trace requests</NextButton>
    </Canvas>
  );
}

function RowButton({ drawing, row }: { drawing: Drawing; row: Row }): ReactElement {
  // Deferred, because finding the table may run the load calculation, which would slow down edits.
  const settled = useDeferredValue(useWhiteboard());
  const { box, name } = row;
  const hasTable = useMemo(
    () => tableOf(settled, { box, name }) !== undefined,
    [settled, box, name],
  );
  return (
    <button
      type="button"
      className="draw-row"
      data-has-table={hasTable}
      aria-label={`${hasTable ? "Edit the" : "Write a"} table for ${row.name} in ${row.box}`}
      onClick={() => {
        drawing.select(row.box);
        drawing.open({ type: "table", row });
      }}
    >
      <RowName row={row} />
      <Icon name="table" />
    </button>
  );
}

/** Focuses the selected box after a card closes, so that the box's shortcuts work. */
function useFocusOnSelection(isIdle: boolean, box: string | undefined): void {
  useEffect(() => {
    // Wait one frame, because React Flow renders a new box asynchronously.
    const frame = requestAnimationFrame(() => {
      if (!isIdle || !document.activeElement?.matches("body, .canvas")) return;
      const selected = document.querySelector<HTMLElement>('[data-box][aria-pressed="true"]');
      (selected ?? document.querySelector<HTMLElement>(".canvas"))?.focus({ preventScroll: true });
    });
    return () => cancelAnimationFrame(frame);
  }, [isIdle, box]);
}
