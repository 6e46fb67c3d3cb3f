import { type ReactNode, useState } from "react";
import { Button } from "../../../ui/parts/button.tsx";
import { useWorkspace } from "../../data/use-workspace.ts";
import { copyText } from "../../controls/copy-text.ts";

export function TerminalCommand({ command }: { readonly command: string }): ReactNode {
  const [outcome, setOutcome] = useState("");
  const copy = (): void =>
    void copyText(command).then((isCopied) =>
      setOutcome(isCopied ? "Copied" : "Select the command to copy it"),
    );
  const { storage } = useWorkspace();
  if (storage !== undefined)
    return (
      <span className="terminal-command soft">
        This step needs kata installed on your machine. On this site, you can skip it.
      </span>
    );
  return (
    <span className="terminal-command">
      <span className="soft">In your terminal:</span>
      <code>{command}</code>
      <Button
        size="small"
        aria-label={`Copy ${command}`}
        onClick={copy}
        onBlur={() => setOutcome("")}
      >
        Copy
      </Button>
      <span role="status">{outcome}</span>
    </span>
  );
}
