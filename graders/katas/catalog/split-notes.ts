/** Heading of the part of NOTES.md that answers the follow-ups. */
export const ANSWERS_HEADING = "What interviewers ask next";

/**
 * Splits a walkthrough from its answers to the follow-ups, so that the questions can be shown
 * first.
 */
export function splitNotes(markdown: string): { readonly notes: string; readonly answers: string } {
  const start = new RegExp(`^## ${ANSWERS_HEADING}[ \\t]*\\r?$`, "m").exec(markdown)?.index;
  if (start === undefined) return { notes: markdown, answers: "" };
  const length = /^## /m.exec(markdown.slice(start + 3))?.index;
  const end = length === undefined ? markdown.length : start + 3 + length;
  const notes = markdown.slice(0, start) + markdown.slice(end);
  return { notes, answers: markdown.slice(start, end) };
}
