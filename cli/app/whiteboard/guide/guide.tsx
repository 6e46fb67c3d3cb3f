import { type ReactNode, useEffect, useState } from "react";
import { IconButton } from "../../controls/icon.tsx";
import { readStored, store } from "../../data/browser-storage.ts";
import { usePage } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { GESTURES, nextGesture } from "./next-gesture.ts";
import { type OnSubmit, useSubmission } from "./use-submission.ts";

const GUIDE_KEY = "kata-board-guide";

interface Props {
  readonly text: string;
  readonly onSubmit: OnSubmit | undefined;
}

/**
 * Shows tips during the user's first design, until they dismiss the tips or open Review with a traced design. It also
 * submits every design, because Progress must know whether the design was guided.
 */
export function Guide({ text, onSubmit }: Props): ReactNode {
  const { board, ui } = useWhiteboard();
  const { audience } = usePage();
  const [isGuided, setGuided] = useState(() => readStored(GUIDE_KEY) === undefined);
  const leave = (): void => {
    store(GUIDE_KEY, "left");
    setGuided(false);
  };
  const isOwn = audience === "candidate" && !ui.isRunLocked;
  const isReviewed = ui.stage === "review" && board.diagrams.some(({ steps }) => steps.length > 0);
  useSubmission(text, isOwn && isReviewed, () => onSubmit?.(isGuided));
  useEffect(() => {
    if (isOwn && isReviewed) leave();
  }, [isOwn, isReviewed]);
  const gesture = isGuided && isOwn ? nextGesture(board, ui.stage) : undefined;
  return (
    gesture && (
      <aside className="guide-line" aria-label="Guide">
        <p role="status">{GESTURES[gesture]}</p>
        <IconButton icon="remove" label="Dismiss the guide" onClick={leave} />
      </aside>
    )
  );
}
