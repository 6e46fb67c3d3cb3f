import type { ReactElement } from "react";
import type { FallbackProps } from "react-error-boundary";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { WorkspaceError } from "../../../workspace/api/operation.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useData } from "../../data/use-workspace.ts";

interface Props extends Pick<FallbackProps, "error"> {
  readonly slug: string;
}

/** Shows a worksheet as text if its problem has no design, and so no board. Any other error is passed on. */
export function UngradedSheet({ slug, error }: Props): ReactElement {
  if (!(error instanceof WorkspaceError) || error.code !== "problem-without-design") throw error;
  const path = `worksheets/${slug}.md`;
  const text = useData(["ungraded worksheet", path], ({ files }) => files.read({ path }));
  return (
    <div className="page designs-page">
      <title>{`${slug} · kata`}</title>
      <PageHeader title={slug} />
      <ErrorNotice error={error} />
      {text !== null && <pre>{text}</pre>}
    </div>
  );
}
