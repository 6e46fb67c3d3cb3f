import type { ReactNode } from "react";
import type { ShownDesign } from "../../../../graders/designs/index.ts";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { findingText, findingCaption } from "../../../ui/walk-through/finding-text.ts";

/** What kata finds wrong with a design, apart from the author's words. */
export function FindingNotes({ design }: { readonly design: ShownDesign }): ReactNode {
  const texts = [...new Set(design.findings.map(findingText))];
  return (
    texts.length > 0 && (
      <div className="walk-finding">
        <p className="walk-caption">{findingCaption(design.findings)}</p>
        <Markdown document={texts.join("\n\n")} />
      </div>
    )
  );
}
