import type { ReactElement } from "react";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { Button } from "../../../../ui/parts/button.tsx";
import { Card } from "../../../../ui/parts/card.tsx";
import type { OpenKata } from "../../../../workspace/api/katas.ts";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { useAction } from "../../../data/use-workspace.ts";

export function HintsPanel({ slug, hints }: OpenKata): ReactElement {
  const { total } = hints;
  const take = useAction(({ katas }) => katas.takeHint({ slug }));
  const open = [...new Set([...hints.open, ...(take.data?.open ?? [])])];
  const onFailures = [...new Set([...hints.onFailures, ...(take.data?.onFailures ?? [])])];
  const isNextOnFailure = hints.isNextOnFailure && onFailures.length === hints.onFailures.length;
  const hasMore = isNextOnFailure || open.length < total;
  const next = isNextOnFailure
    ? "a hint for your last grade"
    : `hint ${open.length + 1} of ${total}`;
  const canTake = hasMore && !take.isPending;
  return (
    <>
      <p className="soft">
        After a failed grade, the first hint is about that failure. Each of the others gives away
        more than the one before. Hints cost no points, but your history notes them.
      </p>
      <div aria-live="polite">
        {onFailures.toReversed().map((hint) => (
          <Card as="section" key={hint}>
            <h2>Hint for your grade</h2>
            <Markdown document={hint} />
          </Card>
        ))}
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
        {hasMore ? `Show ${next}` : "No more hints"}
      </Button>
    </>
  );
}
