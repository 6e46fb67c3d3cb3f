import { type ReactElement, type ReactNode, useMemo } from "react";
import { useSheet } from "../../whiteboard/state/use-sheet.ts";
import { WhiteboardView } from "../../whiteboard/whiteboard-view.tsx";
import { useSystem } from "./use-system.ts";
import { migrateSheet } from "../../../../graders/worksheets/index.ts";

interface Props {
  readonly slug: string;
  readonly text: string;
  /** Whose design it is, or which file it comes from. */
  readonly label: string;
  /** The page's buttons, given the sheet as it is now. */
  readonly commands: (text: string) => ReactNode;
}

/** Somebody else's design on the full whiteboard. It is never saved or recorded, so it replaces nothing. */
export function UnsavedBoard({ slug, text, label, commands }: Props): ReactElement {
  const page = useSystem(slug);
  const sheet = useSheet(useMemo(() => migrateSheet(text), [text]));
  return (
    <WhiteboardView page={page} sheet={sheet} menu={commands(sheet.text)} opensIn="review">
      <title>{`${page.system.title}: ${label} · kata`}</title>
      <span className="save-status" title={label}>
        <span className="pill" data-tone="strong">
          Not saved
        </span>{" "}
        <bdi>{label}</bdi>
      </span>
    </WhiteboardView>
  );
}
