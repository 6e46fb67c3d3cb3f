import { foldEffect } from "@codemirror/language";
import type { EditorView } from "@codemirror/view";

const HEADER = /^(?:\/\*\n \* Your attempt at [^]*?(?=\*\/)|# Your attempt at .*(?:\n#.*)*)/;
/** The length of `/*`, and of `#` with its space. */
const OPENING_LENGTH = 2;

/** Folds the comment that an attempt starts with, which is mostly commands for the terminal. */
export function foldHeader(view: EditorView): void {
  const header = HEADER.exec(view.state.doc.toString())?.[0];
  if (header !== undefined)
    view.dispatch({ effects: foldEffect.of({ from: OPENING_LENGTH, to: header.length }) });
}
