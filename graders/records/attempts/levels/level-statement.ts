import { readFileSync } from "node:fs";
import { pythonAdditions } from "../../../katas/catalog/levels/python-parts.ts";
import {
  type Block,
  blocksOf,
  joinBlocks,
  levelOfCode,
} from "../../../katas/catalog/levels/statement-blocks.ts";
import { additionsOf } from "../../../katas/catalog/levels/stub-parts.ts";
import type { KataOnDisk } from "../../../katas/catalog/read-index.ts";
import { markedStatement, readFirstOf } from "../../../katas/catalog/statement-text.ts";
import { declarationsOf, parseStatement } from "../../../katas/catalog/statement.ts";
import { withLf } from "../../../files/line-endings.ts";
import { readTextFile } from "../../../files/read-text-file.ts";
import type { KataLevel } from "../../../model/kata-manifest.ts";
import { languageOf } from "../../../model/language.ts";

type Kata = Pick<KataOnDisk, "slug" | "paths">;

/** Where a shared rule follows the rule that cites it. */
const CITED_RULE_START = /(?<!-) (?=\*\*S\d+\.)/g;
const NUMBERED_RULE = /^\d+\.\s/;
const LOAD_TEST = /^- \*\*([\w-]+)\.\*\*/;

/** The title, the opening, and the parts for levels 1 through `level`, the newest first. */
export function statementUpTo(kata: Kata, levels: readonly KataLevel[], level: number): string {
  const markdown = withLf(readTextFile(kata.paths.statement));
  const { title } = parseStatement(markdown);
  const statement = markedStatement(markdown, kata.slug);
  const common = (heading: string): string => {
    const text = textOfLevel(blocksUnder(statement, heading), levels, 1);
    return text && `## ${heading}\n\n${text}`;
  };
  const parts = levels.slice(0, level).map((_, at) => levelPart(kata, levels, at + 1).trimEnd());
  const paragraphs = [
    `# ${title}`,
    textOfLevel(openingOf(statement), levels, 1),
    `This kata has ${levels.length} levels. Each opens when the one before it passes, and earlier rules keep applying.`,
    common("Why it is asked"),
    ...parts.reverse(),
    readFirstOf(markdown) ?? "",
    common("Reading a failure"),
  ];
  return `${paragraphs.filter((text) => text !== "").join("\n\n")}\n`;
}

/** What one level adds to the statement. Text that belongs to no later level is in the first. */
export function levelPart(
  { slug, paths }: Kata,
  levels: readonly KataLevel[],
  level: number,
): string {
  const markdown = withLf(readTextFile(paths.statement));
  const { title = "", task = "", rules = [], properties = [] } = levels[level - 1] ?? {};
  const { rules: texts } = parseStatement(markdown);
  const statement = markedStatement(markdown, slug);
  const under = (heading: string): Block[] => blocksUnder(statement, heading);
  const prose = (blocks: readonly Block[]): string => textOfLevel(blocks, levels, level);
  // These sections may say what is not required, so show their text from level 1 unless it has an explicit level
  // mark.
  const marked = (heading: string): string =>
    joinBlocks(under(heading).filter(({ markedLevel = 1 }) => markedLevel === level));

  const isPython = languageOf(paths.stub) === "python";
  const additions = isPython ? pythonAdditions : additionsText;
  const code = declarationsOf(additions(readFileSync(paths.stub, "utf8"), levels, level));
  const wholeStub = under("Interface").find(({ text }) => text.startsWith("```"));
  // Shared rules that a rule cites are part of its text.
  const uncited = (level === 1 ? under("Shared rules") : [])
    .map(({ text }) => text)
    .filter((line) => ![...texts.values()].some(({ text }) => text.includes(line.slice(2))));
  const loadTests = under("Acts").filter(({ text }) =>
    properties.includes(LOAD_TEST.exec(text)?.[1] ?? ""),
  );
  const sections = {
    Interface: [
      code && `\`\`\`${isPython ? "python" : "ts"}\n${code}\n\`\`\``,
      prose(under("Interface").filter(({ text }) => text !== wholeStub?.text)),
    ],
    Rules: [
      prose(under("Contract").filter(({ text }) => !NUMBERED_RULE.test(text))),
      [...rules.map((rule) => `- Rule ${rule}. ${texts.get(rule)?.text}`), ...uncited]
        .join("\n")
        .replaceAll(CITED_RULE_START, "\n- "),
    ],
    Budgets: level === levels.length ? [joinBlocks(under("Budgets"))] : [],
    Acts: [prose(under("Acts").filter(({ text }) => !LOAD_TEST.test(text))), joinBlocks(loadTests)],
    Examples: [marked("Examples")],
    "Left to you (not graded)": [marked("Left to you")],
    // Level 1's part of this section is printed below all levels instead.
    "Reading a failure": level === 1 ? [] : [prose(under("Reading a failure"))],
  };
  const paragraphs = [
    `## Level ${level} of ${levels.length}: ${title}`,
    task,
    // Level 1's part of the opening is printed above all levels instead.
    level === 1 ? "" : prose([...openingOf(statement), ...under("Why it is asked")]),
    ...Object.entries(sections).flatMap(([heading, parts]) =>
      parts.join("") === "" ? [] : [`### ${heading}`, ...parts],
    ),
  ];
  return `${paragraphs.filter((text) => text !== "").join("\n\n")}\n`;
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

/** The blocks that a level reveals: those with its mark, and those whose code needs that level. */
function textOfLevel(
  blocks: readonly Block[],
  levels: readonly KataLevel[],
  level: number,
): string {
  return joinBlocks(blocks.filter((it) => (it.markedLevel ?? levelOfCode(it, levels)) === level));
}

function openingOf(statement: string): Block[] {
  const [opening = ""] = statement.split(/^(?=## )/m);
  return blocksOf(opening.replace(/^# .*/m, ""));
}

function blocksUnder(statement: string, heading: string): Block[] {
  const section = statement.split(/^(?=## )/m).find((it) => it.startsWith(`## ${heading}`)) ?? "";
  return blocksOf(section.replace(/^.*/, ""));
}
