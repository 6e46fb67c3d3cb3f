import type { ReactElement, ReactNode } from "react";
import { ActionButton } from "../whiteboard/actions/action-button.tsx";
import { useWhiteboard } from "../whiteboard/state/whiteboard.ts";
import { readDrafts } from "./drafts.ts";
import { PAGE } from "./page.ts";
import type { FileActions } from "./use-file-actions.ts";

/** The menu's New and Open. */
export function FileCommands({ actions: { startOver, open } }: FileActions): ReactElement {
  return (
    <>
      {startOver && <ActionButton action={startOver} />}
      {open && <ActionButton action={open} />}
    </>
  );
}

/** The Save button and the last command's status. Save is always visible, since the file is not autosaved. */
export function FileStatus({ file, input, actions: { save } }: FileActions): ReactElement {
  return (
    <>
      {save && <ActionButton action={save} className={file.isSaved ? "" : "unsaved"} />}
      <p className="status" role="status">
        {file.status}
        <OtherDrafts />
      </p>
      <input
        ref={input}
        type="file"
        accept=".md,text/markdown,text/plain"
        hidden
        onChange={({ target }) => {
          const [chosen] = target.files ?? [];
          if (chosen !== undefined) void file.open(chosen).then(() => (target.value = ""));
        }}
      />
    </>
  );
}

/** On a blank worksheet, offers the drafts that other pages left for it. Opening one copies it, so the original is kept. */
function OtherDrafts(): ReactNode {
  const { sheet } = useWhiteboard();
  if (sheet.text !== PAGE.markdown) return undefined;
  return readDrafts().others.map((draft, index) => (
    <button key={index} type="button" className="asks" onClick={() => sheet.open(draft)}>
      Open your other draft
    </button>
  ));
}
