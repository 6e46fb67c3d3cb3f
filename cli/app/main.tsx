import { StrictMode } from "react";
import { createPageRoot } from "./browser/page-root.ts";
import { onFirstUse } from "./controls/on-first-use.ts";
import { connectToServer } from "./data/server-workspace.ts";
import { App } from "./shell/app.tsx";
import { LockedOut } from "./shell/locked-out.tsx";
import { SayItView } from "./whiteboard/frame/say-it-slot.tsx";

const SayIt = onFirstUse(async () => (await import("./model/say-it/say-it.tsx")).SayIt);

const root = createPageRoot();
void connectToServer(() => root.render(<LockedOut />)).then((workspace) =>
  root.render(
    <StrictMode>
      <SayItView value={SayIt}>
        <App workspace={workspace} />
      </SayItView>
    </StrictMode>,
  ),
);
