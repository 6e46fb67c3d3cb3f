import type { ReactElement } from "react";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { Button } from "../../../../ui/parts/button.tsx";
import { Card } from "../../../../ui/parts/card.tsx";
import type { OpenKata } from "../../../../workspace/api/katas.ts";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { useAction } from "../../../data/use-workspace.ts";

export function HintsPanel({ slug, hints: { open: recorded, total } }: OpenKata): ReactElement {
  const take = useAction(({ katas }) => katas.takeHint({ slug }));
  const open = [...new Set([...recorded, ...(take.data ?? [])])];
  const hasMore = open.length < total;
  const canTake = hasMore && !take.isPending;
  return (
    <>
      <p className="soft">
        Each hint gives away more than the one before. Hints cost no points, but your history notes
        them.
      </p>
      <div aria-live="polite">
        {open.map((hint, at) => (
          <Card as="section" key={at}>
            <h2>
              Hint {at + 1} of {total}
            </h2>
            <Markdown document={hint} />
          </Card>
        ))}
      </div>
      <ErrorNotice error={take.error} />
      <Button
        aria-disabled={!canTake}
        onClick={({ detail }) => canTake && detail < 2 && take.mutate()}
      >
        {hasMore ? `Show hint ${open.length + 1} of ${total}` : "No more hints"}
      </Button>
    </>
  );
}
