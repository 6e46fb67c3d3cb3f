import { type ReactElement, Suspense } from "react";
import { ErrorBoundary } from "react-error-boundary";
import type { OpenKata } from "../../../../workspace/api/katas.ts";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { useAction } from "../../../data/use-workspace.ts";
import { ConfirmButton } from "../../../controls/confirm-button.tsx";
import { Review } from "./review.tsx";

export function ReviewPanel({ slug, review }: OpenKata): ReactElement {
  const giveUp = useAction(({ katas }) => katas.giveUp({ slug }));
  if (review === "none") return <p>This pack comes without solutions.</p>;
  if (review === "open")
    return (
      <ErrorBoundary fallbackRender={({ error }) => <ErrorNotice error={error as Error} />}>
        <Suspense fallback={<p className="loading">Loading…</p>}>
          <Review slug={slug} />
        </Suspense>
      </ErrorBoundary>
    );
  return (
    <>
      <p>
        Solve the kata to see our solutions, the common mistakes, and the questions that an
        interviewer would ask next. If you are stuck, try a hint first.
      </p>
      <ErrorNotice error={giveUp.error} />
      <ConfirmButton
        question="Give up and see the solution?"
        consequence="This attempt is recorded as given up. Your code stays, and you can still solve the kata later."
        action="Give up and see the solution"
        onConfirm={() => giveUp.mutate()}
      >
        Give up and see the solution…
      </ConfirmButton>
    </>
  );
}
