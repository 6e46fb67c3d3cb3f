import { PAGE } from "./page.ts";
import { createHash } from "../stand-ins/crypto.ts";
import { migrateSheet } from "../../../graders/worksheets/index.ts";

const PREFIX = `kata-draft:${PAGE.file}:`;
/** The draft's storage key. It includes a hash of the blank worksheet, so each variant has its own draft. */
export const DRAFT_KEY: string =
  PREFIX + createHash("sha256").update(PAGE.markdown).digest("hex").slice(0, 16);

/** Reads this worksheet's draft, and drafts left by pages of other versions or with other assumptions. */
export function readDrafts(): { own: string | undefined; others: string[] } {
  try {
    const others = Object.keys(localStorage)
      .filter((key) => key.startsWith(PREFIX) && key !== DRAFT_KEY)
      .flatMap((key) => localStorage.getItem(key) ?? []);
    return {
      own: localStorage.getItem(DRAFT_KEY) ?? undefined,
      others: [...new Set(others)].map(migrateSheet),
    };
  } catch {
    return { own: undefined, others: [] };
  }
}

/** Stores the draft. Returns false if the browser refuses. */
export function writeDraft(text: string): boolean {
  try {
    if (text === PAGE.markdown) localStorage.removeItem(DRAFT_KEY);
    else localStorage.setItem(DRAFT_KEY, text);
    return true;
  } catch {
    return false;
  }
}
