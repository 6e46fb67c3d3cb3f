import { type ReactElement, useEffect, useEffectEvent, useRef } from "react";
import { Icon, IconButton } from "./icon.tsx";
import { OtherDrafts } from "./other-drafts.tsx";
import { PAGE } from "./page.ts";
import { MARKDOWN_FILES } from "./state/sheet-file.ts";
import { useFile } from "./state/use-file.ts";
import { useWindowEvent } from "./state/use-window-event.ts";
import { useWhiteboard } from "./state/whiteboard.ts";

const CAN_OPEN = PAGE.audience === "candidate";
const CAN_SAVE = PAGE.audience !== "answers";
const VIEWS = { board: "Board", sheet: "Sheet" } as const;

/** The commands for the whole page, with their keys. */
export function Toolbar(): ReactElement {
  const { sheet, ui, setUi, hasBoard, run } = useWhiteboard();
  const file = useFile(sheet);
  const input = useRef<HTMLInputElement>(null);
  const canRun = hasBoard || CAN_OPEN;
  const toggleRun = (): void => {
    if (!canRun || ui.isRunLocked) return;
    if (run !== undefined) return setUi({ isRunning: false, isRevealed: false, scenario: {} });
    setUi({
      isRunning: true,
      isTracing: false,
      step: undefined,
      tab: "result",
      plays: ui.plays + 1,
    });
  };
  const pick = async (): Promise<void> => {
    if (window.showOpenFilePicker === undefined) return input.current?.click();
    const [handle] = await window.showOpenFilePicker(MARKDOWN_FILES).catch(() => []);
    if (handle !== undefined) await file.open(await handle.getFile(), handle);
  };

  useWindowEvent("keydown", (event) => {
    if (!event.ctrlKey && !event.metaKey) return;
    // A field that is no part of the sheet has its own undo.
    const isForeign = (event.target as Element).matches(
      "textarea:not(.bound), input[type=text]:not(.bound)",
    );
    const commands: Record<string, (() => unknown) | undefined | false> = {
      s: CAN_SAVE && file.save,
      o: CAN_OPEN && pick,
      enter: !isForeign && toggleRun,
      z: !isForeign && (() => (event.shiftKey ? sheet.redo : sheet.undo)?.()),
      y: !isForeign && (() => sheet.redo?.()),
    };
    const command = commands[event.key.toLowerCase()];
    if (typeof command !== "function") return;
    event.preventDefault();
    command();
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
    if (!file.isSaved && !sheet.isDraftKept) event.preventDefault();
  });
  const onEdit = useEffectEvent(() => sheet.undo !== undefined && file.say(""));
  useEffect(() => void onEdit(), [sheet.text]);

  return (
    <header className="toolbar">
      <h1>
        {PAGE.system.title}
        {PAGE.audience === "answers" && <span className="soft">: answers</span>}
      </h1>
      {hasBoard && (
        <div className="switch" role="group" aria-label="View">
          {(["board", "sheet"] as const).map((view) => (
            <button
              key={view}
              type="button"
              aria-pressed={ui.view === view}
              onClick={() => setUi({ view })}
            >
              {VIEWS[view]}
            </button>
          ))}
        </div>
      )}
      <p className="status" role="status">
        {file.status}
        <OtherDrafts />
      </p>
      <div className="commands">
        <IconButton icon="undo" label="Undo" onClick={sheet.undo} />
        <IconButton icon="redo" label="Redo" onClick={sheet.redo} />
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
        <button type="button" onClick={() => print()}>
          Print
        </button>
      </div>
      {canRun && (
        <button
          type="button"
          className={run === undefined ? "run primary" : "run"}
          disabled={ui.isRunLocked}
          onClick={toggleRun}
        >
          <Icon name={run === undefined ? "run" : "stop"} />
          {run === undefined ? "Run" : "Stop"}
        </button>
      )}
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
    </header>
  );
}
