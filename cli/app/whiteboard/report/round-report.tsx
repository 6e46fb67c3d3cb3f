import { type ReactElement, type ReactNode, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { Debrief, Way } from "../../../../graders/study/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { FirstPage } from "./first-page.tsx";
import { RateAnswers, type SaveRating } from "./rate-answers.tsx";
import { ReportDetails } from "./report-details.tsx";

interface Props {
  readonly debrief: Debrief;
  readonly onRate: SaveRating;
  /** Omitted on a page without a workspace. */
  readonly renderLink?: (way: Way) => ReactNode;
}

export function RoundReport({ debrief, onRate, renderLink }: Props): ReactElement {
  const [isRating, setRating] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const { discussion, details } = debrief;
  const unrated = discussion.filter(({ made }) => made === undefined).length;
  const close = (): void => {
    flushSync(() => setRating(false));
    button.current?.focus();
  };
  const rateButton = discussion.length > 0 && (
    <Button
      ref={button}
      variant={unrated > 0 ? "primary" : undefined}
      onClick={() => setRating(true)}
    >
      {unrated > 0 ? "Rate your answers against ours" : "Change your ratings"}
    </Button>
  );
  return (
    <div className="round-report">
      {isRating ? (
        <RateAnswers questions={discussion} onRate={onRate} onClose={close} />
      ) : (
        <>
          <FirstPage debrief={debrief} rateButton={rateButton} renderLink={renderLink} />
          <ReportDetails parts={details} />
        </>
      )}
    </div>
  );
}
