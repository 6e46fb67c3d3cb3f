import type { DesignNote } from "../design/design.ts";
import { withEdits } from "../design/open-question.ts";
import { challengesOf } from "../task/default-challenges.ts";
import type { DesignTask } from "../task/design-parts.ts";
import { type NumberedLine, numberLines } from "../text/numbered-line.ts";
import { replaceSpans } from "../text/passage.ts";
import { findNotes } from "./document/find-notes.ts";
import type { DesignParts } from "./document/read-design-parts.ts";
import { editAsLf } from "./edit/edit-lines.ts";

/** What a sheet says about a challenge, besides the design. */
export interface ChallengeNotes {
  /** The user's account of how the design handles the challenge. kata stores it, and does not interpret it. */
  readonly explanation?: string;
  /** Why the user thinks that kata has misjudged the challenge. */
  readonly dispute?: string;
  readonly withHelp?: true;
}

/** Reads a sheet's notes by the ID of their challenge, and reports the notes that it ignores. */
export function readChallengeNotes(
  parts: DesignParts,
  task: DesignTask,
): { notes: Map<string, ChallengeNotes>; remarks: DesignNote[] } {
  const ids = challengesOf(task).map(({ id }) => id);
  const notes = new Map<string, ChallengeNotes>();
  const remarks: DesignNote[] = [];
  for (const { line, kind, written, id, words } of findNotes(linesWithNotes(parts), ids)) {
    if (id === undefined)
      remarks.push({ line, rule: "challenge-unknown", params: { written, ids } });
    else if (kind === "help") notes.set(id, { ...notes.get(id), withHelp: true });
    else if (words === "")
      remarks.push({ line, rule: "challenge-note-empty", params: { start: `${kind} ${id}` } });
    else {
      const field = kind === "explain" ? "explanation" : "dispute";
      // A second note on a challenge continues the first.
      const earlier = notes.get(id)?.[field] ?? "";
      const joined = earlier.includes(words) ? earlier : `${earlier} ${words}`.trim();
      notes.set(id, { ...notes.get(id), [field]: joined });
    }
  }
  return { notes, remarks };
}

/** The first lines of a challenge's disputes and explanations. */
export function noteLines(parts: DesignParts, id: string): NumberedLine[] {
  const lines = linesWithNotes(parts);
  const notes = findNotes(lines, [id]).filter((it) => it.id === id && it.words !== "");
  return lines.filter(({ line }) => notes.some((it) => it.line === line));
}

/** Notes may stand anywhere but in the table of boxes and the diagrams, whose readers report them. */
function linesWithNotes({
  outside = [],
  quoted = [],
  questions,
  policy = [],
}: DesignParts): NumberedLine[] {
  const all = [...outside, ...quoted, ...questions, ...policy];
  return [...new Map(all.map((it) => [it.line, it])).values()].toSorted((a, b) => a.line - b.line);
}

/** The sheet with a note as the last paragraph of its section "Challenges", which is added if it is missing. */
export function withChallengeNote(sheet: string, note: string): string {
  const section = /^## Challenges *$[^]*?(?=\s*(?:^## |$(?![^])))/m;
  return editAsLf(sheet, (text) =>
    section.test(text)
      ? text.replace(section, (old) => `${old}\n\n${note}`)
      : `${text.replace(/\n$/, "")}\n\n## Challenges\n\n${note}\n`,
  );
}

/**
 * The sheet without a challenge's explanation or dispute.
 * @param ids the IDs of all challenges, whose notes may share a paragraph with this note
 */
export function withoutChallengeNote(
  sheet: string,
  kind: "explain" | "dispute",
  id: string,
  ids: readonly string[],
): string {
  return editAsLf(sheet, (text) => {
    const lines = numberLines(text, 1);
    const notes = findNotes(lines, [id, ...ids]).filter((it) => it.kind === kind && it.id === id);
    const edits = replaceSpans(
      notes.flatMap(({ spans }) => spans),
      "",
    );
    const isGone = (line: number): boolean =>
      edits.some((it) => it.line === line && it.text === "");
    const isBlank = (line: number): boolean => (lines[line - 1]?.text ?? "") === "";
    // A paragraph that goes takes the blank line above it along.
    const blanks = notes
      .filter(
        ({ line, spans }) => spans.every((it) => isGone(it.line)) && isBlank(line + spans.length),
      )
      .map(({ line }) => ({ line: line - 1, text: "" }))
      .filter(({ line }) => line > 0 && isBlank(line));
    return withEdits(text, [...edits, ...blanks]);
  });
}
