import type { ReactNode } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";
import { changeLines } from "./change-lines.ts";

/** What the user has changed since the editor opened. The results beside it are from before. */
export function UnrunChanges(): ReactNode {
  const { sheet, editedSheet } = useWhiteboard();
  if (sheet.text === editedSheet.text) return undefined;
  const { lines } = changeLines(sheet.text, editedSheet.text);
  return (
    lines.length > 0 && (
      <section className="unrun-changes" aria-label="Your changes">
        <h4>
          Your changes <small>not run yet</small>
        </h4>
        <ul translate="no">
          {lines.map(({ text, isRemoved }, at) => (
            <li key={at}>{isRemoved ? <del>{text}</del> : <ins>{text}</ins>}</li>
          ))}
        </ul>
      </section>
    )
  );
}
