import type { ChangeSpec, Extension } from "@codemirror/state";
import { ViewPlugin } from "@codemirror/view";
import type { SyncedFile } from "../../../data/synced-file.ts";

/** Sends edits to the file, and shows changes that come from elsewhere. */
export function fileBinding(file: SyncedFile): Extension {
  return ViewPlugin.define((view) => ({
    update({ docChanged, state }) {
      if (docChanged) file.edit(state.doc.toString());
    },
    destroy: file.onReplace((text) =>
      view.dispatch({ changes: difference(view.state.doc.toString(), text) }),
    ),
  }));
}

/** Leaves out what both texts start and end with, so that the cursor stays where it is. */
function difference(before: string, after: string): ChangeSpec {
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head += 1;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1;
  return { from: head, to: before.length - tail, insert: after.slice(head, after.length - tail) };
}
