import { type ReactElement, type ReactNode, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { Debrief } from "../../../../graders/study/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { RateAnswers, type SaveRating } from "./rate-answers.tsx";

interface Props {
  readonly discussion: Debrief["discussion"];
  readonly onRate: SaveRating;
  /** Renders the report, with the button that opens the self-rating of the user's answers. */
  readonly children: (rateButton: ReactNode) => ReactNode;
}

/** Shows an interview's report, or in its place the form in which the user rates their answers. */
export function RoundReport({ discussion, onRate, children }: Props): ReactElement {
  const [isRating, setRating] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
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
        children(rateButton)
      )}
    </div>
  );
}
