import type { ReactElement } from "react";

export function LockedOut(): ReactElement {
  return (
    <main className="page">
      <h1>This link has expired</h1>
      <p>
        Each run of <code>kata open</code> has its own link, so that nobody else can reach your
        work. Open the link that is in your terminal now.
      </p>
    </main>
  );
}
