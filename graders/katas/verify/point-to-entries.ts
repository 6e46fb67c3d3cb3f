import type { Finding } from "../../model/finding.ts";
import type { Wrong } from "../mistakes/with-wrong-answers.ts";

/** The module built from an edit is temporary, so its findings point to the entry in MISTAKES.md. */
export function pointToEntries(found: readonly Finding[], wrongs: readonly Wrong[]): Finding[] {
  const edits = wrongs.filter(({ edit }) => edit !== undefined);
  return found.map((finding) => {
    return { ...finding, ...edits.find(({ file }) => file === finding.file)?.place };
  });
}
