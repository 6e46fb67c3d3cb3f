import type { ReactElement } from "react";
import { EmptyState } from "../../ui/parts/empty-state.tsx";

export function LockedOut(): ReactElement {
  return (
    <main className="page">
      <EmptyState title="This link has expired" titleAs="h1">
        Each run of <code>kata open</code> has its own link, so that nobody else can reach your
        work. Open the link that is in your terminal now.
      </EmptyState>
    </main>
  );
}
