import type { PythonInterface } from "../../model/python-interface.ts";
import { interfaceNotes } from "./interface-notes.ts";
import type { Settings } from "./settings.ts";

const MEMORY_NOTE =
  "In Python, a memory limit is the larger of the bytes above and 4 times what the Python reference uses.";

/** The statement in Python's terms, for the folder below the TypeScript one. Sections and rule numbers stay. */
export function writeStatement(
  statement: string,
  declarations: string,
  described: PythonInterface,
  settings: Settings,
  translate: (prose: string) => string,
): string {
  const sections = statement.split(/^(?=## )/m).map((section, index) => {
    const heading = /^## (.*)/.exec(section)?.[1];
    const translated = section
      .split(/(^```.*?^```)/ms)
      .map((part, at) => {
        if (at % 2 === 1) return part;
        return withPythonLinks(heading === "Sources" ? part : translate(part));
      })
      .join("");
    const text = settings.replaceIn(translated).replace(/ +$/gm, "");
    if (index === 0 && settings.example !== undefined) return withCode(text, settings.example);
    if (heading === "Interface") return withCode(text, declarations) + interfaceNotes(described);
    if (heading === "Budgets" && /^\| Memory/m.test(text)) return `${text}${MEMORY_NOTE}\n\n`;
    if (heading !== "Left to you") return text;
    const notJudged = Object.entries(settings.notJudged).map(
      ([what, why]) => `\n- Not judged in Python: "${translate(what)}". ${why.trim()}`,
    );
    return `${text.trimEnd()}${notJudged.join("")}\n\n`;
  });
  return sections.join("");
}

function withCode(section: string, code: string): string {
  const block = `\`\`\`python\n${code.trim()}\n\`\`\``;
  const typescript = /^```ts\n.*?^```/ms;
  return typescript.test(section)
    ? section.replace(typescript, () => block)
    : `${section}${block}\n\n`;
}

function withPythonLinks(prose: string): string {
  return prose
    .replace(/`[^`]*`|\]\((?![a-z]+:|[#/])/g, (found) => (found === "](" ? "](../" : found))
    .replace(/`(kata\s+start\s+[\w/-]+)`/g, "`$1 --language python`");
}
