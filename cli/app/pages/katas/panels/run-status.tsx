import type { ReactElement } from "react";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import type { Run } from "../use-run.ts";

interface Props {
  readonly run: Run<unknown, unknown>;
  readonly text: string;
}

/** What a run is doing, with a way to stop it, or why it failed. */
export function RunStatus({ run: { cancel, error }, text }: Props): ReactElement {
  if (cancel === undefined) return <ErrorNotice error={error} />;
  return (
    <div className="notice running">
      <p>{text}</p>
      <button type="button" onClick={cancel}>
        Cancel
      </button>
    </div>
  );
}
