import type { ReactElement } from "react";

export function Routes(): ReactElement {
  return (
    <div className="page">
      <h1>Progress</h1>
    </div>
  );
}
