import { PAGE_MARK } from "../sheet/document/page-mark.ts";
import { parseWorksheet } from "../sheet/document/parse-worksheet.ts";
import { readOverrides } from "../task/read-overrides.ts";
import { createVariant } from "../task/variant.ts";
import type { MarkdownRequest } from "./render-sheet.ts";

/**
 * Text that identifies HTML pages of older releases. They must not be replaced, because only the page itself can open
 * the draft that a browser has stored for it.
 */
const LEGACY_PAGE_MARKS = ['<button type="button" id="clear"', "interviewer&#39;s pack</title>"];

/** Whether a file is a page of ours that a new one can replace without any loss. */
export function isReplaceablePage(text: string): boolean {
  return (
    text.slice(0, 500).includes(PAGE_MARK) && !LEGACY_PAGE_MARKS.some((it) => text.includes(it))
  );
}

/**
 * Whether a file is a worksheet exactly as generated for its own edition, without any of the user's
 * work. An HTML page never holds work: it is filled in the browser and saved as Markdown.
 */
export function isPristine(
  text: string,
  request: MarkdownRequest,
  render: (request: MarkdownRequest) => string,
): boolean {
  if (text.slice(0, 500).includes(PAGE_MARK)) return isReplaceablePage(text);
  const { set = {}, edition } = parseWorksheet(text).front ?? {};
  const { system: today } = request.variant;
  const system = { ...today, design: today.design && { ...today.design, edition } };
  let variant;
  try {
    const pairs = Object.entries(set).map(([name, value]) => `${name}=${value}`);
    variant = createVariant(system, readOverrides(system, { cwd: "", set: pairs }));
  } catch {
    return false; // Its front matter was edited, so it has the user's work in it.
  }
  // A task of an older edition embeds its notation. A sheet from when that edition was the newest does not.
  const variants = [variant, { ...variant, system: today }];
  return [false, true].some((hints) =>
    (["decimal", "binary"] as const).some((prefix) =>
      variants.some((it) => render({ ...request, variant: it, edition, hints, prefix }) === text),
    ),
  );
}
