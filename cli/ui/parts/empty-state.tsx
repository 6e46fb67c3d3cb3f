import type { ReactElement, ReactNode } from "react";

interface Props {
  /** Says what is missing. */
  readonly title: ReactNode;
  /** A heading, if the empty state is the whole page or a whole section. */
  readonly titleAs?: "h1" | "h2" | "strong";
  /** The buttons that lead on. */
  readonly actions?: ReactNode;
  /** A sentence or two on what to do. */
  readonly children?: ReactNode;
}

/** Stands where content would be. */
export function EmptyState({
  title,
  titleAs: Title = "strong",
  actions,
  children,
}: Props): ReactElement {
  return (
    <div className="empty-state">
      <Title>{title}</Title>
      {children && <p>{children}</p>}
      {actions && <div className="button-row">{actions}</div>}
    </div>
  );
}
