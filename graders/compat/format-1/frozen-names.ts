import { memoized } from "../../designs/text/memoized.ts";

/** The rough singular that the grades of formats 1 and 2 depend on: "caches" is "cach". */
export function roughSingular(word: string): string {
  if (/..ies$/.test(word)) return `${word.slice(0, -3)}y`;
  if (/(?:..[sxz]|.[cs]h)es$/.test(word)) return word.slice(0, -2);
  return /..[^sui]s$/.test(word) ? word.slice(0, -1) : word;
}

/** A text as format 2 compares it: lowercase words in the rough singular. */
export const nameKey: (text: string) => string = memoized((text) => {
  const spaced = text.replace(/([a-z])([A-Z][a-z]|ID|DB|API|LB|GW)/g, "$1 $2").toLowerCase();
  return (spaced.match(/[\p{L}\p{N}]+/gu) ?? []).map(roughSingular).join(" ");
});
