import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { connectToServer } from "./data/server-workspace.ts";
import { App } from "./shell/app.tsx";
import { LockedOut } from "./shell/locked-out.tsx";

const root = createRoot(document.getElementById("root") ?? document.body);
void connectToServer(() => root.render(<LockedOut />)).then((workspace) =>
  root.render(
    <StrictMode>
      <App workspace={workspace} />
    </StrictMode>,
  ),
);
