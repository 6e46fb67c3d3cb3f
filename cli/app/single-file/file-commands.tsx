import { type ReactElement, useEffect, useEffectEvent, useRef } from "react";
import { useWindowEvent } from "../controls/use-window-event.ts";
import { useWhiteboard } from "../whiteboard/state/whiteboard.ts";
import { OtherDrafts } from "./other-drafts.tsx";
import { PAGE } from "./page.ts";
import { MARKDOWN_FILES } from "./sheet-file.ts";
import { useDraft } from "./use-draft.ts";
import { useFile } from "./use-file.ts";

const CAN_OPEN = PAGE.audience === "candidate";
const CAN_SAVE = PAGE.audience !== "answers";

/** New, Open and Save, with their keys. */
export function FileCommands(): ReactElement {
  const { sheet } = useWhiteboard();
  const isDraftKept = useDraft(sheet);
  const file = useFile(sheet);
  const input = useRef<HTMLInputElement>(null);
  const pick = async (): Promise<void> => {
    if (window.showOpenFilePicker === undefined) return input.current?.click();
    const [handle] = await window.showOpenFilePicker(MARKDOWN_FILES).catch(() => []);
    if (handle !== undefined) await file.open(await handle.getFile(), handle);
  };

  useWindowEvent("keydown", (event) => {
    if (!event.ctrlKey && !event.metaKey) return;
    const command = { s: CAN_SAVE && file.save, o: CAN_OPEN && pick }[event.key.toLowerCase()];
    if (typeof command !== "function") return;
    event.preventDefault();
    void command();
  });
  useWindowEvent("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files") === true) event.preventDefault();
  });
  useWindowEvent("drop", (event) => {
    const item = [...(event.dataTransfer?.items ?? [])].find(({ kind }) => kind === "file");
    const dropped = item?.getAsFile() ?? undefined;
    if (dropped === undefined) return;
    event.preventDefault();
    if (!CAN_OPEN) return;
    void Promise.resolve(item?.getAsFileSystemHandle?.())
      .catch(() => undefined)
      .then((it) =>
        file.open(dropped, it?.kind === "file" ? (it as FileSystemFileHandle) : undefined),
      );
  });
  useWindowEvent("beforeunload", (event) => {
    if (!file.isSaved && !isDraftKept) event.preventDefault();
  });
  const onEdit = useEffectEvent(() => sheet.undo !== undefined && file.say(""));
  useEffect(() => void onEdit(), [sheet.text]);

  return (
    <>
      <p className="status" role="status">
        {file.status}
        <OtherDrafts />
      </p>
      <div className="commands">
        {" "}
        {CAN_SAVE && (
          <button type="button" onClick={file.startOver}>
            New
          </button>
        )}
        {CAN_OPEN && (
          <button type="button" onClick={() => void pick()}>
            Open
          </button>
        )}
        {CAN_SAVE && (
          <button
            type="button"
            className={file.isSaved ? "" : "unsaved"}
            onClick={() => void file.save()}
          >
            Save
          </button>
        )}
      </div>{" "}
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
