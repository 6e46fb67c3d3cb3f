import type { Complain, ScriptSection } from "./script.ts";

const HEADING = /^(#{1,3}) +(.*\S)/;
const FENCE = /^```+ *(\S*) *(.*?) *$/;
const DIRECTIVE = /^([a-z-]+): +(.*\S)/;
const SCRIPT_LINE = /^\s*(?:start|hidden|never|never at the end):/;

interface OpenSection<Name extends string> extends ScriptSection<Name> {
  prose: string;
  proseAfterAsk: string;
  readonly entries: ScriptSection<Name>["entries"][number][];
  readonly parts: OpenSection<Name>[];
}

/**
 * Splits an author's file, such as a walk-through, at its headings. The result stands for the `#` heading.
 * @param directives the words that may begin a line such as `fails: peak`
 */
export function readScript<Name extends string>(
  text: string,
  directives: readonly Name[],
  complain: Complain,
): ScriptSection<Name> {
  const lines = text.split(/\r\n|\r|\n/);
  // Without any script syntax in the file, a `script` block is plain code, as in older packs.
  const hasScripts = lines.some((it) => SCRIPT_LINE.test(it));
  let root = sectionAt<Name>("", 1);
  let current = root;
  const dividers: readonly string[] = directives.some((it) => it === "ask") ? ["ask", "at"] : [];
  const addProse = (prose: string): void => {
    const isBelow =
      root.parts.includes(current) && current.entries.some(({ name }) => dividers.includes(name));
    current[isBelow ? "proseAfterAsk" : "prose"] += `${prose}\n`;
  };
  for (let at = 0; at < lines.length; at += 1) {
    const [written = "", line] = [lines[at], at + 1];
    const [, marks, title = ""] = HEADING.exec(written) ?? [];
    const [, language, subject = ""] = FENCE.exec(written) ?? [];
    const [, word, value = ""] = DIRECTIVE.exec(written) ?? [];
    const name = directives.find((it) => it === word);
    if (marks !== undefined) {
      current = sectionAt(title, line);
      if (marks === "#" && root.parts.length === 0) root = current;
      else (marks === "###" ? (root.parts.at(-1) ?? root) : root).parts.push(current);
    } else if (language !== undefined) {
      const closing = lines.findIndex((it, index) => index > at && /^```+ *$/.test(it));
      if (closing === -1) complain(line, "This block is never closed.");
      const end = closing === -1 ? lines.length : closing;
      if (language === "steps" || language === "diff" || (language === "script" && hasScripts))
        current.entries.push({
          name: language,
          value: subject,
          line,
          lines: lines.slice(line, end),
        });
      else addProse(lines.slice(at, end + 1).join("\n"));
      at = end;
    } else if (name === undefined) {
      addProse(written);
    } else {
      if (name === "ask") {
        current.prose += current.proseAfterAsk;
        current.proseAfterAsk = "";
      }
      // Remove the backslashes that Markdown formatters put before `*`, `_` and brackets.
      current.entries.push({ name, value: value.replace(/\\([*_[\]])/g, "$1"), line });
    }
  }
  return root;
}

function sectionAt<Name extends string>(title: string, line: number): OpenSection<Name> {
  return { title, line, prose: "", proseAfterAsk: "", entries: [], parts: [] };
}
