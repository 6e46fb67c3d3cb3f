import type { KataOnDisk } from "../../graders/katas/index.ts";
import type { Pack } from "../../graders/model/index.ts";
import type { TakenHints } from "../../graders/records/index.ts";
import type { CliContext } from "../context.ts";
import { renderMarkdown } from "./text/markdown.ts";

export function hintsText(
  { onFailure, hints, total, remaining }: TakenHints,
  { slug, pack }: KataOnDisk,
  ctx: Pick<CliContext, "color" | "columns">,
): string {
  const markdown = hints.map(({ number, text }) => `**Hint ${number} of ${total}**\n\n${text}`);
  if (onFailure !== undefined) markdown.unshift(`**Hint for your last grade**\n\n${onFailure}`);
  if (markdown.length === 0)
    return `${slug} has no hints. A grade shows an input on which your code fails: kata grade ${slug}\n`;
  const next = remaining === undefined ? "" : `\n${nextStep(slug, remaining, pack)}\n`;
  return renderMarkdown(markdown.join("\n\n"), ctx) + next;
}

function nextStep(slug: string, remaining: number, pack: Pack | undefined): string {
  if (remaining > 0) return `${remaining} more: kata hint ${slug}`;
  if (pack?.isForStudents === true) return "That was the last one.";
  return `That was the last one. Still stuck: kata review ${slug} --solution --give-up`;
}
