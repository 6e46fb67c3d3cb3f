import { type ReactElement, useState } from "react";
import { Card } from "../../../ui/parts/card.tsx";
import type { PageData } from "../../../ui/worksheet/page-data.ts";
import { BoardViewer } from "../../whiteboard/viewer/board-viewer.tsx";

interface Props {
  readonly page: PageData;
  readonly sheet: string;
  readonly label: string;
  /** The ID of the request to show at first. */
  readonly first?: string;
  /** Shows only the boxes and steps, without their load. */
  readonly isSketch?: boolean;
}

export function GuideBoard({ page, sheet, label, first, isSketch = false }: Props): ReactElement {
  const [shown, setShown] = useState(first);
  return (
    <Card padding="flush" className="guide-board">
      <BoardViewer
        page={page}
        text={sheet}
        shown={shown}
        onShow={setShown}
        showsLoad={!isSketch}
        label={label}
      />
    </Card>
  );
}
