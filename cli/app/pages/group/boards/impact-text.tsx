import type { ReactElement } from "react";
import { withCode } from "../../../whiteboard/findings/findings.tsx";
import type { Impact } from "./impact.ts";

export const VERDICTS = {
  keepsUp: { label: "✓ Keeps up", tone: "good" },
  degraded: { label: "! Degraded", tone: "warn" },
  breaks: { label: "✗ Breaks", tone: "bad" },
  unknown: { label: "Not judged", tone: undefined },
} as const;

/** Whether a design breaks, with the worst reason. The other reasons are a click away. */
export function ImpactText({ impact }: { readonly impact: Impact }): ReactElement {
  const [worst = "", ...others] = impact.reasons;
  return (
    <>
      <strong>{VERDICTS[impact.verdict].label}</strong>
      <p>{withCode(others.length === 1 ? `${worst} ${others[0]}` : worst)}</p>
      {others.length > 1 && (
        <details>
          <summary>{others.length} more</summary>
          {others.map((reason) => (
            <p key={reason}>{withCode(reason)}</p>
          ))}
        </details>
      )}
    </>
  );
}
