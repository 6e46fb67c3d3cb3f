import { EditorView } from "@codemirror/view";

/** At the start of its line, unlike the code to add, which a level's file shows as a comment. */
const STUB_BODY = /(?<=^ *)(?:throw new Error\("unimplemented: |raise NotImplementedError\()/m;

/** Puts the cursor on the first method that is still the stub's, unless the user has moved the cursor. */
export function showFirstUnwritten(view: EditorView): void {
  const anchor = view.state.doc.toString().search(STUB_BODY);
  if (anchor < 0 || view.state.selection.main.head > 0) return;
  view.dispatch({
    selection: { anchor },
    effects: EditorView.scrollIntoView(anchor, { y: "center" }),
  });
}
