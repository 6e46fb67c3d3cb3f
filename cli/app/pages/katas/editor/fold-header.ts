import { foldEffect } from "@codemirror/language";
import type { EditorView } from "@codemirror/view";

/** Folds the comment that an attempt starts with, which is mostly commands for the terminal. */
export function foldHeader(view: EditorView): void {
  const header = /^\/\*\n \* Your attempt at .*?(?=\*\/)/s.exec(view.state.doc.toString())?.[0];
  if (header !== undefined)
    view.dispatch({ effects: foldEffect.of({ from: "/*".length, to: header.length }) });
}
