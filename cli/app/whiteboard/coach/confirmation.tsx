import { type ReactNode, useState } from "react";
import { acceptedAnswer } from "../../../../graders/designs/index.ts";
import { Arithmetic } from "../findings/arithmetic.tsx";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";

/** Says why the last answer holds, or why kata's repair works, until the next edit. */
export function Confirmation(): ReactNode {
  const {
    sheet: { text },
    run,
    ui: { appliedRepair },
  } = useWhiteboard();
  const [design, blueprint] = [run?.report.design, run?.calculation?.blueprint];
  const [last, setLast] = useState({ text, design, words: "" });
  if (last.text !== text) {
    const words =
      blueprint &&
      design &&
      last.design &&
      acceptedAnswer(blueprint, { text: last.text, design: last.design }, { text, design });
    setLast({ text, design, words: words ?? "" });
  }
  if (appliedRepair?.text === text)
    return (
      <div className="confirmation" data-tone="strong">
        <b>kata&apos;s repair: {appliedRepair.label}.</b> {appliedRepair.reason}
        {appliedRepair.arithmetic && <Arithmetic rows={appliedRepair.arithmetic} />}
      </div>
    );
  return (
    last.words !== "" && (
      <p className="confirmation" data-tone="good">
        ✓ {withCode(last.words)}
      </p>
    )
  );
}
