import type { ReactNode } from "react";
import { useWithholdingSession } from "../interview/use-round.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { OperationField } from "./operation-field.tsx";

/** A field for each API operation that no request has a field for. */
export function OtherOperations(): ReactNode {
  const { subject } = useWhiteboard();
  // In a mock interview, the list would give away the requirements.
  if (useWithholdingSession() !== undefined || subject === undefined) return undefined;
  const traced = Object.values(subject.task.requests).map(({ operation }) => operation);
  const others = subject.system.operations.filter(({ id }) => !traced.includes(id));
  return (
    others.length > 0 && (
      <details className="other-operations">
        <summary>Other API operations</summary>
        {others.map(({ id, label }) => (
          <div key={id}>
            <small>{label}</small>
            <OperationField subject={subject} operation={id} label={label} />
          </div>
        ))}
      </details>
    )
  );
}
