import { readFileSync } from "node:fs";
import { pythonAdditions } from "../../../katas/catalog/levels/python-parts.ts";
import { additionsOf } from "../../../katas/catalog/levels/stub-parts.ts";
import type { KataOnDisk } from "../../../katas/catalog/read-index.ts";
import { markedStatement, readFirstOf } from "../../../katas/catalog/statement-text.ts";
import { declarationsOf, parseStatement } from "../../../katas/catalog/statement.ts";
import { withLf } from "../../../files/line-endings.ts";
import type { KataLevel } from "../../../model/kata-manifest.ts";
import { languageOf } from "../../../model/language.ts";

type Kata = Pick<KataOnDisk, "slug" | "paths">;

/** Hides a paragraph or list item in "Examples" or "Left to you" until a level opens. */
const MARK = /\s*<!-- level (\d) -->/;
/** Where a shared rule follows the rule that cites it. */
const CITED_RULE_START = /(?<!-) (?=\*\*S\d+\.)/g;

/** The title and the parts for levels 1 through `level`, the newest first. */
export function statementUpTo(kata: Kata, levels: readonly KataLevel[], level: number): string {
  const markdown = readFileSync(kata.paths.statement, "utf8");
  const { title } = parseStatement(markdown);
  const opening = `This kata has ${levels.length} levels. Each opens when the one before it passes, and earlier rules keep applying.`;
  const parts = levels.slice(0, level).map((_, at) => levelPart(kata, levels, at + 1));
  const reading = readFirstOf(markdown);
  const ending = reading === undefined ? [] : [`${reading}\n`];
  return [`# ${title}\n\n${opening}\n`, ...parts.reverse(), ...ending].join("\n");
}

/** What one level adds to the statement. */
export function levelPart(
  { slug, paths }: Kata,
  levels: readonly KataLevel[],
  level: number,
): string {
  const markdown = withLf(readFileSync(paths.statement, "utf8"));
  const { title = "", task = "", rules = [], properties = [] } = levels[level - 1] ?? {};
  const { rules: texts } = parseStatement(markdown);
  const statement = markedStatement(markdown, slug);
  const isPython = languageOf(paths.stub) === "python";
  const additions = isPython ? pythonAdditions : additionsText;
  const code = declarationsOf(additions(readFileSync(paths.stub, "utf8"), levels, level));
  const blocksForLevel = (heading: string): string =>
    bodyOf(statement, heading)
      .split(/\n(?=- )|\n\n/)
      .filter((block) => Number(MARK.exec(block)?.[1] ?? 1) === level)
      .map((block) => block.replace(MARK, ""))
      .reduce((text, block) => `${text}${block.startsWith("- ") ? "\n" : "\n\n"}${block}`, "")
      .trim();
  // Shared rules that a rule cites are part of its text.
  const uncited =
    level === 1
      ? bodyOf(statement, "Shared rules")
          .split("\n")
          .filter((line) => ![...texts.values()].some(({ text }) => text.includes(line.slice(2))))
      : [];
  const sections = {
    Interface: code === "" ? "" : `\`\`\`${isPython ? "python" : "ts"}\n${code}\n\`\`\``,
    Rules: [...rules.map((rule) => `- Rule ${rule}. ${texts.get(rule)?.text}`), ...uncited]
      .join("\n")
      .replaceAll(CITED_RULE_START, "\n- "),
    Budgets: level === levels.length ? bodyOf(statement, "Budgets") : "",
    Acts: bodyOf(statement, "Acts")
      .split(/\n(?=- )/)
      .filter((item) => properties.some((id) => item.startsWith(`- **${id}.**`)))
      .join("\n")
      .trim(),
    Examples: blocksForLevel("Examples"),
    "Left to you (not graded)": blocksForLevel("Left to you"),
  };
  const written = Object.entries(sections).flatMap(([heading, body]) =>
    body === "" ? [] : [`### ${heading}`, body],
  );
  return `${[`## Level ${level} of ${levels.length}: ${title}`, task, ...written].join("\n\n")}\n`;
}

/** The code that a level adds. Members are listed under the name of their class or interface. */
export function additionsText(
  stub: string,
  levels: readonly KataLevel[],
  level: number,
  isWanted: (part: { isType: boolean; owner: string | undefined }) => boolean = () => true,
): string {
  return additionsOf(stub, levels, level)
    .filter(isWanted)
    .map(({ owner, text }, at, all) =>
      owner === undefined || owner === all[at - 1]?.owner ? text : `// In ${owner}:\n${text}`,
    )
    .join("\n\n");
}

function bodyOf(statement: string, heading: string): string {
  const section = statement.split(/^(?=## )/m).find((it) => it.startsWith(`## ${heading}`)) ?? "";
  return section.replace(/^.*/, "").trim();
}
