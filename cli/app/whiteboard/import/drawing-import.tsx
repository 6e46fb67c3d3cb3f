import { createContext, type ReactElement, type ReactNode, Suspense, use, useState } from "react";
import { onFirstUse } from "../../controls/on-first-use.ts";
import { useFileDrop } from "../../controls/use-file-drop.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { DROPPED_ON_BOARD, isWorksheetFile } from "./board-drops.ts";
import { type DrawingInput, pastedInput } from "./drawing-input.ts";

const ImportDialog = onFirstUse(async () => (await import("./import-dialog.tsx")).ImportDialog);
const TEXT_FIELD = "textarea, input:not([type=checkbox], [type=radio], [type=file], [type=range])";

/** Provides the function that imports a drawing into the board. */
export const ImportContext = createContext<((input: DrawingInput) => void) | undefined>(undefined);

interface Props {
  /** Whether the page itself opens a worksheet that is dropped on it. */
  readonly opensWorksheets?: boolean;
  readonly children: ReactNode;
}

/** Imports drawings that are pasted or dropped anywhere on the page. Does nothing inside another `DrawingImport`. */
export function DrawingImport(props: Props): ReactNode {
  return use(ImportContext) === undefined ? <Importer {...props} /> : props.children;
}

function Importer({ opensWorksheets = false, children }: Props): ReactElement {
  const [open, setOpen] = useState<{ input: DrawingInput; key: number }>();
  const take = (input: DrawingInput): void =>
    setOpen((old) => ({ input, key: (old?.key ?? 0) + 1 }));
  const isReady = (): boolean =>
    open !== undefined || document.querySelector("dialog[open]") === null;
  useWindowEvent("paste", (event) => {
    const input = pastedInput(event.clipboardData);
    if (!isReady() || input === undefined || document.activeElement?.matches(TEXT_FIELD)) return;
    event.preventDefault();
    take(input);
  });
  useFileDrop((transfer) => {
    if (!isReady()) return;
    DROPPED_ON_BOARD.add(transfer);
    const files = [...transfer.files];
    void isWorksheetFile(opensWorksheets ? files[0] : undefined).then((isOpened) => {
      if (!isOpened) take({ type: "files", files });
    });
  });
  return (
    <ImportContext value={take}>
      {children}
      <Suspense>
        {open && (
          <ImportDialog
            key={open.key}
            input={open.input}
            onInput={take}
            onClose={() => setOpen(undefined)}
          />
        )}
      </Suspense>
    </ImportContext>
  );
}
