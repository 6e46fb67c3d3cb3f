/** A Markdown code block that its text cannot close. */
export function fenced(text: string): string {
  const longestRun = Math.max(2, ...(text.match(/`{3,}/g) ?? []).map(({ length }) => length));
  const fence = "`".repeat(longestRun + 1);
  return `${fence}text\n${text}\n${fence}`;
}
