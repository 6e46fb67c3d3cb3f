import type { ReactElement } from "react";
import { readSheet, textOf } from "../../../../graders/designs/index.ts";
import { SaveStatus } from "../../controls/save-status.tsx";
import type { SyncedFile } from "../../data/synced-file.ts";

interface Props {
  readonly file: SyncedFile;
  readonly why: string;
  readonly startOver: () => void;
}

export function UnusableSheet({ file, why, startOver }: Props): ReactElement {
  return (
    <div className="page designs-page">
      <title>Design · kata</title>
      <h1>The board cannot show this file</h1>
      <SaveStatus file={file} />
      <div className="notice" data-tone="warn">
        <p>
          <code>{file.path}</code>: {why} Correct it in your editor, or start over. kata then keeps
          a copy of the file.
        </p>
        <button type="button" onClick={startOver}>
          Start over
        </button>
      </div>
    </div>
  );
}

/** Why a text is no sheet of this system. Undefined if it is one. */
export function whyUnusable(text: string, system: string): string | undefined {
  const { front, problems } = readSheet(text).worksheet;
  if (front?.system === system) return undefined;
  if (front) return `It is a design of ${front.system}.`;
  return problems[0] ? textOf(problems[0], "app") : "It is empty.";
}
