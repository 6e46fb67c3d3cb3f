import type { ReactElement } from "react";

export function Routes(): ReactElement {
  return (
    <div className="page">
      <h1>Cards</h1>
    </div>
  );
}
