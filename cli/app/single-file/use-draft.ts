import { useEffect, useRef, useState } from "react";
import { useWindowEvent } from "../controls/use-window-event.ts";
import type { Sheet } from "../whiteboard/state/use-sheet.ts";
import { DRAFT_KEY, writeDraft } from "./drafts.ts";
import { PAGE } from "./page.ts";

/** Our answers are there to be broken, and are whole again on the next visit. */
const KEEPS_DRAFT = PAGE.audience !== "answers";

/** Keeps the sheet in the browser, in step with other tabs. False if the browser stores nothing. */
export function useDraft({ text, edit }: Sheet): boolean {
  const [isKept, setKept] = useState(true);
  const stored = useRef(text);
  useEffect(() => {
    // Writing back what another tab sent could overwrite that tab's next edit.
    if (KEEPS_DRAFT && text !== stored.current) setKept(writeDraft(text));
    stored.current = text;
  }, [text]);
  useWindowEvent("storage", ({ key, newValue }) => {
    if (key !== DRAFT_KEY) return;
    const draft = newValue ?? PAGE.markdown;
    stored.current = draft;
    edit(() => draft, "another tab");
  });
  return isKept;
}
