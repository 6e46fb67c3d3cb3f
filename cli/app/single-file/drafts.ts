import { PAGE } from "./page.ts";
import { createHash } from "../stand-ins/crypto.ts";

const PREFIX = `kata-draft:${PAGE.file}:`;
/** Another variant is another worksheet. */
export const DRAFT_KEY: string =
  PREFIX + createHash("sha256").update(PAGE.markdown).digest("hex").slice(0, 16);

/** This sheet's draft, and those that pages of other versions or with other assumptions have left. */
export function readDrafts(): { own: string | undefined; others: string[] } {
  try {
    const others = Object.keys(localStorage)
      .filter((key) => key.startsWith(PREFIX) && key !== DRAFT_KEY)
      .flatMap((key) => localStorage.getItem(key) ?? []);
    return { own: localStorage.getItem(DRAFT_KEY) ?? undefined, others: [...new Set(others)] };
  } catch {
    return { own: undefined, others: [] };
  }
}

/** False if the browser stores nothing. */
export function writeDraft(text: string): boolean {
  try {
    if (text === PAGE.markdown) localStorage.removeItem(DRAFT_KEY);
    else localStorage.setItem(DRAFT_KEY, text);
    return true;
  } catch {
    return false;
  }
}
