import type { KataLevel } from "../../../model/kata-manifest.ts";
import { pythonName } from "../../../model/python-names.ts";

/**
 * `<!-- level 3 -->` hides the block before it until that level opens. `<!-- all levels -->` keeps a
 * block for the page that shows the whole kata.
 */
export const LEVEL_MARK: RegExp = /\s*<!-- (?:level (\d)|all levels) -->/;

const CODE = /```[^]*?```|`[^`]+`/g;

/** A paragraph, table, bullet or code block of a statement. */
export interface Block {
  /** Without its mark. */
  readonly text: string;
  /** The level that its mark names; Infinity for `all levels`. */
  readonly markedLevel: number | undefined;
}

/** Splits Markdown with LF line endings into blocks. An indented paragraph belongs to the block above it. */
export function blocksOf(markdown: string): Block[] {
  const texts: string[] = [];
  let isInFence = false;
  let isAfterBlank = true;
  for (const line of markdown.split("\n")) {
    const isLoneMark = line.trim() !== "" && line.replace(LEVEL_MARK, "").trim() === "";
    const isStart = line.startsWith("- ") || (isAfterBlank && /^\S/.test(line) && !isLoneMark);
    texts.push(isStart && !isInFence ? line : `${texts.pop() ?? ""}\n${line}`);
    if (line.startsWith("```")) isInFence = !isInFence;
    isAfterBlank = line.trim() === "";
  }
  return texts
    .filter((text) => text.trim() !== "")
    .map((text) => {
      const mark = LEVEL_MARK.exec(text);
      const markedLevel = mark === null ? undefined : Number(mark[1] ?? Infinity);
      return { text: text.replace(LEVEL_MARK, "").trim(), markedLevel };
    });
}

export function joinBlocks(blocks: readonly Block[]): string {
  let markdown = "";
  let isInList = false;
  for (const { text } of blocks) {
    const isBullet = text.startsWith("- ");
    markdown += `${isBullet && isInList ? "\n" : "\n\n"}${text}`;
    isInList = isBullet;
  }
  return markdown.trim();
}

/** The first level that has every export and method that a block's code uses. */
export function levelOfCode({ text }: Block, levels: readonly KataLevel[]): number {
  const code = text.match(CODE)?.join("\n") ?? "";
  const isUsed = (method: string): boolean => {
    const [owner = "", member] = method.replaceAll("$", "\\$").split(".");
    const spellings = (name: string): string => `(?:${name}|${pythonName(name)})`;
    // A member's name may be an ordinary word, such as `size`, so it counts only as a call.
    const pattern =
      member === undefined ? `\\b${spellings(owner)}\\b` : `[.\`]${spellings(member)}\\(`;
    return new RegExp(pattern).test(code);
  };
  return Math.max(1, levels.findLastIndex(({ methods }) => methods.some(isUsed)) + 1);
}
