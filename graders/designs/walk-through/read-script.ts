import { type Complain, DIRECTIVES, type Section } from "./script.ts";

const HEADING = /^(#{1,3}) +(.*\S)/;
const FENCE = /^```+ *(\S*) *(.*?) *$/;
const DIRECTIVE = /^([a-z]+): +(.*\S)/;

interface OpenSection extends Section {
  prose: string;
  proseAfterAsk: string;
  readonly entries: Section["entries"][number][];
  readonly parts: OpenSection[];
}

/** Splits a walk-through at its headings. The result stands for the `#` heading. */
export function readScript(text: string, complain: Complain): Section {
  const lines = text.replace(/^\uFEFF/, "").split(/\r\n|\r|\n/);
  let root = sectionAt("", 1);
  let current = root;
  for (let at = 0; at < lines.length; at += 1) {
    const [written = "", line] = [lines[at], at + 1];
    const [, marks, title = ""] = HEADING.exec(written) ?? [];
    const [, language, subject = ""] = FENCE.exec(written) ?? [];
    const [, word, value = ""] = DIRECTIVE.exec(written) ?? [];
    const name = DIRECTIVES.find((it) => it === word);
    if (marks !== undefined) {
      current = sectionAt(title, line);
      if (marks === "#" && root.parts.length === 0) root = current;
      else (marks === "###" ? (root.parts.at(-1) ?? root) : root).parts.push(current);
    } else if (language !== undefined) {
      const closing = lines.findIndex((it, index) => index > at && /^```+ *$/.test(it));
      if (closing === -1) complain(line, "This block is never closed.");
      const end = closing === -1 ? lines.length : closing;
      if (language === "steps" || language === "diff")
        current.entries.push({
          name: language,
          value: subject,
          line,
          lines: lines.slice(line, end),
        });
      else addProse(current, lines.slice(at, end + 1).join("\n"));
      at = end;
    } else if (name === undefined) {
      addProse(current, written);
    } else {
      // Formatters escape `*`, `_` and `[`.
      current.entries.push({ name, value: value.replace(/\\([*_[\]])/g, "$1"), line });
    }
  }
  return root;
}

function sectionAt(title: string, line: number): OpenSection {
  return { title, line, prose: "", proseAfterAsk: "", entries: [], parts: [] };
}

function addProse(section: OpenSection, text: string): void {
  if (section.entries.some(({ name }) => name === "ask")) section.proseAfterAsk += `${text}\n`;
  else section.prose += `${text}\n`;
}
