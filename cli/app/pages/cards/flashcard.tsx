import { type ReactElement, useState } from "react";
import type { Rating } from "../../../../graders/study/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { RATING_MEANINGS } from "../../../ui/rating-meanings.ts";
import type { AskedCard } from "../../../workspace/api/cards.ts";
import { takeFocus } from "../../controls/take-focus.ts";
import { nowMs } from "./now-ms.ts";
import { useKeys } from "./use-keys.ts";

const TONES = { again: "bad", hard: "warn", good: "good", easy: "strong" } as const;

interface Props {
  readonly card: AskedCard;
  readonly onRate: (rating: Rating, seconds: number) => void;
}

export function Flashcard({ card, onRate }: Props): ReactElement {
  const [askedAt] = useState(nowMs);
  const [isRevealed, setRevealed] = useState(false);
  const reveal = (): void => setRevealed(true);
  const rate = (rating: Rating): void => onRate(rating, (nowMs() - askedAt) / 1000);
  useKeys(
    isRevealed
      ? Object.fromEntries(card.choices.map(({ rating }, index) => [index + 1, () => rate(rating)]))
      : { " ": reveal, enter: reveal },
  );
  return (
    <>
      <small className="soft">
        {card.subject} · {card.turn === 0 ? "new card" : "review"}
      </small>
      <h2>{withCode(card.question)}</h2>
      {isRevealed ? (
        <div className="card-answer" tabIndex={-1} ref={takeFocus}>
          <p>{withCode(card.answer)}</p>
          {card.tradeOff && (
            <p>
              <strong>Trade-off:</strong> {withCode(card.tradeOff)}
            </p>
          )}
          {card.source && (
            <small className="soft">
              Read more:{" "}
              <a href={card.source.url} target="_blank" rel="noreferrer">
                {card.source.title}
              </a>
            </small>
          )}
          <fieldset>
            <legend>How well did you know it?</legend>
            {card.choices.map(({ rating, inDays }, index) => (
              <Button
                key={rating}
                variant="tinted"

                data-tone={TONES[rating]}
                onClick={() => rate(rating)}
              >
                <strong>
                  {rating} <kbd>{index + 1}</kbd>
                </strong>
                {RATING_MEANINGS[rating]}
                <small>Back {inDays === 1 ? "tomorrow" : `in ${inDays} days`}</small>
              </Button>
            ))}
          </fieldset>
        </div>
      ) : (
        <>
          <p className="soft">Answer aloud first, as you would in an interview.</p>
          <Button variant="primary" size="large" onClick={reveal}>
            Show the answer <kbd>Space</kbd>
          </Button>
        </>
      )}
    </>
  );
}
