import type { ReactElement } from "react";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { Button } from "../../../../ui/parts/button.tsx";
import { Card } from "../../../../ui/parts/card.tsx";
import { hintTitle } from "../../../../ui/scaling/scaling-facts.ts";
import type { OpenScaling } from "../../../../workspace/api/scaling.ts";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { useAction } from "../../../data/use-workspace.ts";
import type { OpenFiles } from "../editor/open-files.ts";

interface Props {
  readonly round: OpenScaling;
  readonly files: OpenFiles;
}

/** The hints so far, and a button for one more about the code as it is now. */
export function RoundHints({ round: { task: slug, runs }, files }: Props): ReactElement {
  const take = useAction(async ({ scaling }) => {
    await files.flush();
    return await scaling.hint({ slug });
  });
  return (
    <>
      <p className="soft">
        A hint is about what fails now, and each gives away more than the one before. Hints cost no
        points, but the report counts them.
      </p>
      <div aria-live="polite">
        {runs.hints.map((hint) => (
          <Card as="section" key={hint.text}>
            <h2>{hintTitle(hint)}</h2>
            <Markdown document={hint.text} />
          </Card>
        ))}
        {take.data?.whyNone && <p>{take.data.whyNone}</p>}
      </div>
      <ErrorNotice error={take.error} />
      <Button
        aria-disabled={take.isPending}
        onClick={({ detail }) => !take.isPending && detail < 2 && take.mutate()}
      >
        {take.isPending ? "Checking what fails…" : "Show a hint"}
      </Button>
    </>
  );
}
