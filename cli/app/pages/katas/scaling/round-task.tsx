import type { MouseEvent, ReactElement } from "react";
import { CodeBlock } from "../../../../ui/markdown/code-block.tsx";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import type { OpenScaling } from "../../../../workspace/api/scaling.ts";

interface Props {
  readonly round: OpenScaling;
  readonly onSharedRules: () => void;
}

/** The task and the interface. Its link shows the shared rules beside the code, instead of leaving the round. */
export function RoundTask({ round: { statement, stub }, onSharedRules }: Props): ReactElement {
  const stayInRound = (event: MouseEvent): void => {
    const address = (event.target as Element).closest("a")?.hash;
    if (address !== `#${ADDRESS.manualPage("shared-rules")}` || event.ctrlKey || event.metaKey)
      return;
    event.preventDefault();
    onSharedRules();
  };
  return (
    <div className="round-task" role="presentation" onClick={stayInRound}>
      <Markdown document={statement} />
      <details>
        <summary>stub.ts</summary>
        <CodeBlock code={stub} />
      </details>
    </div>
  );
}
