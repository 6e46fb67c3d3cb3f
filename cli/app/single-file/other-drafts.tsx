import type { ReactNode } from "react";
import { parseWorksheet } from "../../../graders/designs/index.ts";
import { readDrafts } from "./drafts.ts";
import { PAGE } from "./page.ts";
import { useWhiteboard } from "../whiteboard/state/whiteboard.ts";

/** A blank sheet offers what was drawn on other versions of it. Opening one copies it, so none is ever lost. */
export function OtherDrafts(): ReactNode {
  const { sheet } = useWhiteboard();
  if (sheet.text !== PAGE.markdown) return undefined;
  return readDrafts().others.map((draft, index) => {
    const { version = PAGE.system.version } = parseWorksheet(draft).front ?? {};
    return (
      <button key={index} type="button" className="asks" onClick={() => sheet.open(draft)}>
        {version === PAGE.system.version
          ? "Open your other draft"
          : `Open your draft of version ${version}`}
      </button>
    );
  });
}
