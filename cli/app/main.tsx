import { StrictMode } from "react";
import { createPageRoot } from "./browser/page-root.ts";
import { connectToServer } from "./data/server-workspace.ts";
import { App } from "./shell/app.tsx";
import { LockedOut } from "./shell/locked-out.tsx";

const root = createPageRoot();
void connectToServer(() => root.render(<LockedOut />)).then((workspace) =>
  root.render(
    <StrictMode>
      <App workspace={workspace} />
    </StrictMode>,
  ),
);
