import { type ReactElement, memo } from "react";
import { BOX_KINDS, type BoxKind } from "../../../../graders/designs/index.ts";
import { FAMILY_OF_KIND } from "../../../ui/boxes/box-colors.ts";
import { Icon } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { KINDS } from "../layout/kinds.ts";
import { useAddBox } from "../actions/use-add-box.ts";

/** The type of what is dragged from the palette. */
export const KIND_TYPE = "application/x-box-kind";

export function Palette(): ReactElement {
  const { subject } = useWhiteboard();
  const add = useAddBox();
  const hasGpus = Object.values(subject?.task.work ?? {}).some(({ kind }) => kind === "gpu");
  return <KindButtons hasGpus={hasGpus} add={add} />;
}

const KindButtons = memo(function KindButtons({
  hasGpus,
  add,
}: {
  readonly hasGpus: boolean;
  readonly add: (kind: BoxKind) => void;
}): ReactElement {
  return (
    <div className="palette" role="group" aria-label="Add a box">
      {BOX_KINDS.filter((kind) => hasGpus || kind !== "gpu").map((kind) => (
        <button
          key={kind}
          type="button"
          className={FAMILY_OF_KIND[kind]}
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
});
