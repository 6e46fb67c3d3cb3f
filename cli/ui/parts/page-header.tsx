import type { ReactElement, ReactNode } from "react";
import { classNames } from "./class-names.ts";

interface Props {
  readonly title: ReactNode;
  /** What the page belongs to, above the title. */
  readonly context?: ReactNode;
  /** A sentence or two under the title. */
  readonly lead?: ReactNode;
  /** For a page of boards or editors, which need the room. */
  readonly isCompact?: boolean;
  /** The page's buttons. */
  readonly children?: ReactNode;
}

/** The top of a page, with its only `<h1>`. */
export function PageHeader({ title, context, lead, isCompact, children }: Props): ReactElement {
  return (
    <header className={classNames("page-header", isCompact && "compact")}>
      <div>
        {context && <p className="context">{context}</p>}
        <h1>{title}</h1>
        {lead && <p className="lead">{lead}</p>}
      </div>
      {children && <div className="button-row">{children}</div>}
    </header>
  );
}
