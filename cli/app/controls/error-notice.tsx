import type { ReactNode } from "react";
import { Banner } from "../../ui/parts/banner.tsx";
import { WorkspaceError } from "../../workspace/api/operation.ts";

/** An error and the next step, or nothing. */
export function ErrorNotice({ error }: { readonly error: Error | null | undefined }): ReactNode {
  return (
    error && (
      <Banner tone="bad" role="alert">
        <p>
          <strong>{error.message}</strong> {error instanceof WorkspaceError && error.hint}
        </p>
      </Banner>
    )
  );
}
