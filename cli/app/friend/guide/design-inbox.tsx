import type { ReactElement } from "react";
import { expectDesign } from "../messages/expect-message.ts";
import { PasteBox } from "../messages/paste-box.tsx";
import { useGuide } from "./guide-context.ts";

/** Takes the candidate's design, and says what came of it. */
export function DesignInbox(): ReactElement {
  const { guide, review, change } = useGuide();
  const open = async (text: string): Promise<void> => {
    const { sheet, isTwisted } = await expectDesign(text, guide.terms);
    change((it) => ({ ...it, design: { sheet, isTwisted } }));
  };
  const box = <PasteBox label="Paste their design here" open={open} />;
  if (review === undefined) return box;
  const count = review.findings.length + review.choices.length;
  return (
    <>
      <div className="notice" data-tone={review.isDrawn ? "good" : "warn"} role="status">
        <p>
          {review.isDrawn
            ? "Their design has arrived."
            : "Their design has arrived, but nothing is drawn yet. Ask for it again later."}
          {count > 0 && " The script now has questions about it, in the deep dive."}
        </p>
      </div>
      <details>
        <summary>Paste a newer design</summary>
        {box}
      </details>
    </>
  );
}
