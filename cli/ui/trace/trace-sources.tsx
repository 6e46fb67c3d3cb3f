import type { ReactNode } from "react";
import type { Trace } from "../../../graders/model/index.ts";
import { createStyle } from "../text/style.ts";
import { traceMermaid } from "./trace-mermaid.ts";
import { traceText } from "./trace-text.ts";

/** A trace in forms that can be copied. */
export function TraceSources(trace: Trace): ReactNode {
  return (
    <>
      <details>
        <summary>As text</summary>
        <pre translate="no">{traceText(trace, createStyle(false), 80)}</pre>
      </details>
      <details>
        <summary>As Mermaid source</summary>
        <pre translate="no">{traceMermaid(trace)}</pre>
      </details>
    </>
  );
}
