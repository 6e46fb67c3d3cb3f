import type { ReactElement } from "react";
import { BOX_KINDS, type BoxKind } from "../../../../graders/designs/definition/capacities.ts";
import { Icon } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { addBox, freeName } from "../../../../graders/designs/edit/edit-boxes.ts";
import { type Positions, writePositions } from "../../../../graders/designs/edit/positions.ts";
import { KINDS } from "../layout/kinds.ts";
import { keepingPlaces } from "../layout/keep-places.ts";

/** The type of what is dragged from the palette. */
export const KIND_TYPE = "application/x-box-kind";

export function useAddBox(): (kind: BoxKind, place?: (name: string) => Positions) => void {
  const { sheet, ui, setUi } = useWhiteboard();
  return (kind, place) => {
    const name = freeName(sheet.text, KINDS[kind].name);
    sheet.edit((text) => {
      const added = keepingPlaces((it) => addBox(it, name, kind))(text);
      return place === undefined ? added : writePositions(added, place(name));
    });
    if (!ui.isTracing) setUi({ box: name, tab: "box", view: "board" });
  };
}

export function Palette(): ReactElement {
  const { subject } = useWhiteboard();
  const add = useAddBox();
  const hasGpus = Object.values(subject?.task.work ?? {}).some(({ kind }) => kind === "gpu");
  return (
    <div className="palette" role="group" aria-label="Add a box">
      {BOX_KINDS.filter((kind) => hasGpus || kind !== "gpu").map((kind) => (
        <button
          key={kind}
          type="button"
          className={KINDS[kind].family}
          title={KINDS[kind].purpose}
          draggable
          onDragStart={({ dataTransfer }) => dataTransfer.setData(KIND_TYPE, kind)}
          onClick={() => add(kind)}
        >
          <Icon name={kind} />
          {KINDS[kind].name}
        </button>
      ))}
    </div>
  );
}
