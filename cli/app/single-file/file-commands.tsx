import type { ReactElement } from "react";
import { ActionButton } from "../whiteboard/actions/action-button.tsx";
import { OtherDrafts } from "./other-drafts.tsx";
import type { FileActions } from "./use-file-actions.ts";

/** The buttons New, Open and Save, and what the last of them has to say. */
export function FileCommands({
  file,
  input,
  actions: { startOver, open, save },
}: FileActions): ReactElement {
  return (
    <>
      <p className="status" role="status">
        {file.status}
        <OtherDrafts />
      </p>
      <div className="commands">
        {startOver && <ActionButton action={startOver} />}
        {open && <ActionButton action={open} />}
        {save && <ActionButton action={save} className={file.isSaved ? "" : "unsaved"} />}
      </div>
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
