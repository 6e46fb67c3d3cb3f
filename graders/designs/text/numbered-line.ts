/** A line of text, with its line number in the file. */
export interface NumberedLine {
  readonly text: string;
  readonly line: number;
}

export function numberLines(text: string, firstLine: number): NumberedLine[] {
  return text.split(/\r\n|\r|\n/).map((it, index) => ({ text: it, line: firstLine + index }));
}

export function joinLines(lines: readonly NumberedLine[]): string {
  return lines.map(({ text }) => text).join("\n");
}
