import type { CliContext } from "../context.ts";
import { type NextKata, nextCommand } from "../practice/next-kata.ts";
import { isPlain } from "../terminal/marks.ts";
import { createStyle } from "../terminal/style.ts";
import { wrap } from "../terminal/wrap.ts";

export interface Status {
  readonly katas: number;
  readonly passed: number;
  readonly begun: readonly { readonly slug: string; readonly best: number }[];
  /** Katas to do again from a blank stub. */
  readonly due: readonly string[];
  /** Katas whose best grade was given by an older spec. */
  readonly outdated: readonly string[];
  /** The command of a mock round, once a week. */
  readonly mock: string | null;
  readonly next: NextKata | null;
}

const BAR = 20;

/** Where the user stands, in a few lines. */
export function statusText(
  { katas, passed, begun, due, outdated, mock, next }: Status,
  ctx: Pick<CliContext, "columns" | "color">,
): string {
  const style = createStyle(ctx.color);
  const filled = katas === 0 ? 0 : Math.round((BAR * passed) / katas);
  const bar = `[${"#".repeat(filled)}${".".repeat(BAR - filled)}]`;
  const lines = [`${isPlain() ? "" : `${bar} `}${passed} of ${katas} katas passed`];
  if (begun.length > 0) {
    const list = begun
      .map(({ slug, best }) => (best === 0 ? slug : `${slug} (${best} points)`))
      .join(", ");
    lines.push(wrap(`In progress: ${list}`, ctx.columns, "", "  "));
  }
  if (due.length > 0) {
    lines.push(wrap(`Due again: ${due.join(", ")} (kata drill)`, ctx.columns, "", "  "));
  }
  if (outdated.length > 0) {
    const line = `Graded by an older spec: ${outdated.join(", ")} (kata regrade)`;
    lines.push(wrap(line, ctx.columns, "", "  "));
  }
  lines.push(
    next === null
      ? "You have passed every kata. Write one: kata new <slug>"
      : `Next: ${style.bold(nextCommand(next))}`,
    mock === null ? "Ten minutes of questions: kata cards" : `This week's mock round: ${mock}`,
  );
  return `${lines.join("\n")}\n`;
}
