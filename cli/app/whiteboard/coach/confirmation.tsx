import { type ReactNode, useState } from "react";
import { acceptedAnswer } from "../../../../graders/designs/index.ts";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";

/** Says that the last answer holds, and why, until the next edit. */
export function Confirmation(): ReactNode {
  const {
    sheet: { text },
    run,
  } = useWhiteboard();
  const [design, plan] = [run?.report.design, run?.calculation?.plan];
  const [last, setLast] = useState({ text, design, words: "" });
  if (last.text !== text) {
    const words =
      plan &&
      design &&
      last.design &&
      acceptedAnswer(plan, { text: last.text, design: last.design }, { text, design });
    setLast({ text, design, words: words ?? "" });
  }
  return (
    last.words !== "" && (
      <p className="confirmation" data-tone="good">
        ✓ {withCode(last.words)}
      </p>
    )
  );
}
