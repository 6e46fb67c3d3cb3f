import { withoutControls } from "../../../../graders/model/index.ts";
import type { Block, ReportPart } from "../../../../graders/rounds/index.ts";

/** The blank lines make a viewer read the inside as Markdown. */
export function folded(title: string, content: readonly string[]): string {
  return [`<details>\n<summary>${title}</summary>`, ...content, "</details>"].join("\n\n");
}

export function foldedParts(parts: readonly ReportPart[]): string[] {
  return parts.map(({ title, blocks }) => folded(title, blocks.map(blockMarkdown)));
}

function blockMarkdown(block: Block): string {
  if (typeof block === "string") return escapeMarkdown(block).replace(/\n */g, "  \n");
  if ("items" in block) return block.items.map((item) => `- ${escapeMarkdown(item)}`).join("\n");
  const row = (cells: readonly string[]): string =>
    `| ${cells
      .map((cell) =>
        escapeMarkdown(cell)
          .replaceAll("|", String.raw`\|`)
          .replaceAll("\n", "<br>"),
      )
      .join(" | ")} |`;
  return [block.head, block.head.map(() => "---"), ...block.rows].map(row).join("\n");
}

/** Escapes the candidate's text, so that it cannot produce HTML, links or emphasis. */
export function escapeMarkdown(text: string): string {
  return withoutControls(text).replace(/`[\w .:'=*/+()-]+`|[<*`[\\]/g, (it) =>
    it.length > 1 ? it : `\\${it}`,
  );
}
