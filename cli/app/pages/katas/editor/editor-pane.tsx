import { Tabs } from "@base-ui/react/tabs";
import { type ReactElement, type ReactNode, Suspense } from "react";
import { ErrorBoundary } from "react-error-boundary";
import type { CodePlace } from "../../../../ui/report/code-place.ts";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { FileEditor } from "./file-editor.tsx";
import type { OpenFiles } from "./open-files.ts";

/** What the editor shows: the main file unless one is named. With a line, it also takes the focus. */
export type Cursor = Partial<CodePlace>;

interface Props {
  /** Relative to the workspace. The main file comes first, and its folder holds the others. */
  readonly paths: readonly string[];
  readonly files: OpenFiles;
  readonly cursor: Cursor;
  readonly onCursor: (cursor: Cursor) => void;
  /** The buttons beside the files' names. */
  readonly children: ReactNode;
}

export function EditorPane({ paths, files, cursor, onCursor, children }: Props): ReactElement {
  const folder = paths[0]?.replace(/[^/]+$/, "") ?? "";
  const names = paths.map((path) => path.slice(folder.length));
  const shown = names.find((name) => name === cursor.file) ?? names[0];
  return (
    <Tabs.Root className="pane" value={shown} onValueChange={(file: string) => onCursor({ file })}>
      <div className="bar">
        <Tabs.List aria-label="Files" activateOnFocus>
          {names.map((name) => (
            <Tabs.Tab className="tab" key={name} value={name}>
              {name}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        {children}
      </div>
      {names.map((name) => (
        <Tabs.Panel key={name} value={name} className="code-editor" tabIndex={-1} keepMounted>
          <ErrorBoundary fallbackRender={({ error }) => <ErrorNotice error={error as Error} />}>
            <Suspense>
              <FileEditor
                path={folder + name}
                files={files}
                cursor={name === shown ? cursor : undefined}
              />
            </Suspense>
          </ErrorBoundary>
        </Tabs.Panel>
      ))}
    </Tabs.Root>
  );
}
