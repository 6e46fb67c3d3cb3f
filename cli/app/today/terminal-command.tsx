import { type ReactNode, useState } from "react";

export function TerminalCommand({ command }: { readonly command: string }): ReactNode {
  const [outcome, setOutcome] = useState("");
  const copy = (): void =>
    void navigator.clipboard.writeText(command).then(
      () => setOutcome("Copied"),
      () => setOutcome("Select the command to copy it"),
    );
  return (
    <span className="terminal-command">
      <span className="soft">In your terminal:</span>
      <code>{command}</code>
      <button
        type="button"
        aria-label={`Copy ${command}`}
        onClick={copy}
        onBlur={() => setOutcome("")}
      >
        Copy
      </button>
      <span role="status">{outcome}</span>
    </span>
  );
}
