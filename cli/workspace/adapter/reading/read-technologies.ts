import { findTechnology } from "../../../../graders/designs/index.ts";
import { readTechnology, sectionsOf, technologyFile } from "../../../../graders/study/index.ts";
import { headingId } from "../../../ui/markdown/heading-id.ts";
import type { MarkdownDocument } from "../../../ui/markdown/markdown-document.ts";
import { usesList } from "../../../ui/markdown/technology-uses.ts";
import { ADDRESS } from "../../api/addresses.ts";
import type { WholeTechnology } from "../../api/lessons.ts";
import { type ProductRow, readTechnologyUses } from "../../designs/technology-uses.ts";
import type { LocalContext } from "../local-context.ts";
import { listTechnologies } from "./list-lessons.ts";
import { prepareLesson } from "./prepare-markdown.ts";
import { bodyOf } from "./read-lessons.ts";

export async function readWholeTechnology(
  ctx: LocalContext,
  nameOrAlias: string,
): Promise<WholeTechnology | null> {
  const all = listTechnologies(ctx.root);
  const summary = all.find(({ name }) => name === findTechnology(nameOrAlias)?.name);
  if (summary === undefined) return null;
  const page = readTechnology(ctx.root, summary.name);
  const file = technologyFile(ctx.root, summary.name);
  const { open, heldBack } = await readTechnologyUses(ctx, summary.name);
  return {
    ...summary,
    introduction: prepareLesson(bodyOf(page), file),
    sections: sectionsOf(page).map(({ title, markdown }) => ({
      id: headingId(title),
      title,
      document: prepareLesson(markdown, file),
    })),
    uses: usesDocument(open),
    heldBackUses: usesDocument(heldBack),
    next: all[all.indexOf(summary) + 1],
  };
}

function usesDocument(rows: readonly ProductRow[]): MarkdownDocument | undefined {
  if (rows.length === 0) return undefined;
  const addresses = rows.map(({ system }) => ADDRESS.ourDesign(system));
  return {
    text: usesList(rows, ADDRESS.ourDesign),
    links: addresses.map((address) => ({ href: address, address })),
  };
}
