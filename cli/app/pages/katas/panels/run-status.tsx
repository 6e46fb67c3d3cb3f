import type { ReactElement } from "react";
import { Banner } from "../../../../ui/parts/banner.tsx";
import { Button } from "../../../../ui/parts/button.tsx";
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
    <Banner className="running">
      <p>{text}</p>
      <Button onClick={cancel}>Cancel</Button>
    </Banner>
  );
}
