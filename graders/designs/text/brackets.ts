/** Splits at each of the separators outside brackets and double quotes. */
export function splitOutside(text: string, separators = ",;"): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = 0;
  let isQuoted = false;
  for (let at = 0; at < text.length; at += 1) {
    const char = text[at] ?? "";
    if (char === '"') isQuoted = !isQuoted;
    if (isQuoted) continue;
    if ("([{<".includes(char)) depth += 1;
    else if (")]}>".includes(char)) depth = Math.max(0, depth - 1);
    else if (separators.includes(char) && depth === 0) {
      parts.push(text.slice(from, at));
      from = at + 1;
    }
  }
  parts.push(text.slice(from));
  return parts.map((part) => part.trim()).filter((part) => part !== "");
}

/**
 * Tracks bracket nesting through a text, starting at `depth`.
 * @returns where the outermost one closes (-1 if it does not), and the depth at the end of the text
 */
export function followBrackets(
  text: string,
  depth: number,
): { readonly end: number; readonly depth: number } {
  let open = depth;
  for (let at = 0; at < text.length; at += 1) {
    if ("([{".includes(text[at] ?? "")) open += 1;
    else if (")]}".includes(text[at] ?? "")) open -= 1;
    if (open === 0) return { end: at, depth: 0 };
  }
  return { end: -1, depth: open };
}

/** The index of the `)` that closes the `(` at `open`, or the text's length if it is never closed. */
export function closingParenthesis(text: string, open: number): number {
  let depth = 0;
  for (let at = open; at < text.length; at += 1) {
    if (text[at] === "(") depth += 1;
    if (text[at] === ")") depth -= 1;
    if (depth === 0) return at;
  }
  return text.length;
}
