/** Restores the plain Markdown for table separators, bullets and checkboxes that editors have altered. */
export function tidyMarks(text: string): string {
  if (text.includes("|") && /^[\s|:‐-―−-]+$/.test(text)) return text.replace(/[‐-―−]+/g, "---");
  return text
    .replace(/^(\s*)(?:[‐-―−•◦▪]|\\[-*+])\s/, "$1- ")
    .replace(/^(\s*(?:[-*+]\s*)?)\\?\[([^\\\]]{0,3})\\?\]/, "$1[$2]");
}
