import type { ReactElement, ReactNode } from "react";
import { Icon, IconButton } from "../controls/icon.tsx";
import { useWindowEvent } from "../controls/use-window-event.ts";
import { usePage } from "./state/page.ts";
import { useWhiteboard } from "./state/whiteboard.ts";

const VIEWS = { board: "Board", sheet: "Sheet" } as const;

/** The commands for the whole page, with their keys. */
export function Toolbar({ children }: { readonly children: ReactNode }): ReactElement {
  const { sheet, ui, setUi, hasBoard, run } = useWhiteboard();
  const page = usePage();
  const canRun = !hasBoard && page.audience === "candidate";
  const toggleRun = (): void => {
    if (!canRun || ui.isRunLocked) return;
    if (run !== undefined) return setUi({ isRunning: false });
    setUi({ isRunning: true, tab: "result" });
  };
  useWindowEvent("keydown", (event) => {
    if (!event.ctrlKey && !event.metaKey) return;
    // A field that is no part of the sheet has its own undo.
    const isForeign = (event.target as Element).matches(
      "textarea:not(.bound), input[type=text]:not(.bound)",
    );
    const commands: Record<string, (() => unknown) | undefined | false> = {
      enter: !isForeign && toggleRun,
      z: !isForeign && (() => (event.shiftKey ? sheet.redo : sheet.undo)?.()),
      y: !isForeign && (() => sheet.redo?.()),
    };
    const command = commands[event.key.toLowerCase()];
    if (typeof command !== "function") return;
    event.preventDefault();
    command();
  });
  return (
    <header className="toolbar">
      <h1>
        {page.system.title}
        {page.audience === "answers" && <span className="soft">: answers</span>}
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
      {children}
      <div className="commands">
        <IconButton icon="undo" label="Undo" onClick={sheet.undo} />
        <IconButton icon="redo" label="Redo" onClick={sheet.redo} />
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
    </header>
  );
}
