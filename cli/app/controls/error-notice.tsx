import type { ReactNode } from "react";
import { WorkspaceError } from "../../workspace/api/operation.ts";

/** An error and the next step, or nothing. */
export function ErrorNotice({ error }: { readonly error: Error | null | undefined }): ReactNode {
  return (
    error && (
      <div className="notice" data-tone="bad" role="alert">
        <p>
          <strong>{error.message}</strong> {error instanceof WorkspaceError && error.hint}
        </p>
      </div>
    )
  );
}
