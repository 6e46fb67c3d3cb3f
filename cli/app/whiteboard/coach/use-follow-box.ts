import { useEffect } from "react";
import type { Finding } from "../../../../graders/designs/advice/findings.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/** Opens the Box tab on the box that the card has turned to, unless the user is at work elsewhere. */
export function useFollowBox(finding: Finding | undefined): void {
  const { board, ui, setUi } = useWhiteboard();
  const box = board.boxes.find(
    ({ name, line }) => name === finding?.box && line === finding.line,
  )?.name;
  useEffect(() => {
    const isEditing =
      document.activeElement?.matches(
        ".side :is(input, select, textarea, .count *), [data-tab=result]",
      ) === true;
    if (box !== undefined && !isEditing && !ui.isTracing && ui.view === "board")
      setUi({ box, tab: "box" });
  }, [box, finding?.check]);
}
