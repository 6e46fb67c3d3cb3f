import type { ReactElement } from "react";
import { createRoot } from "react-dom/client";
import { provideFrozenSystems } from "../stand-ins/frozen-systems.ts";
import { useSheet } from "../whiteboard/state/use-sheet.ts";
import { WhiteboardView } from "../whiteboard/whiteboard-view.tsx";
import { readDrafts } from "./drafts.ts";
import { FileCommands } from "./file-commands.tsx";
import { InterviewPanel } from "./interview-panel.tsx";
import { PAGE } from "./page.ts";
import { useKeptRound } from "./use-kept-round.ts";

const FIRST_TEXT = readDrafts().own ?? PAGE.markdown;

/** The page of `kata worksheet --format html`: a whiteboard without a workspace. */
function SingleFilePage(): ReactElement {
  const sheet = useSheet(FIRST_TEXT);
  const { live, ...commands } = useKeptRound(sheet);
  return (
    <main>
      <WhiteboardView
        page={PAGE}
        sheet={sheet}
        live={live}
        interviewTab={PAGE.audience === "candidate" ? <InterviewPanel {...commands} /> : undefined}
      >
        <FileCommands />
      </WhiteboardView>
    </main>
  );
}

provideFrozenSystems(PAGE);
createRoot(document.getElementById("root") ?? document.body).render(<SingleFilePage />);
