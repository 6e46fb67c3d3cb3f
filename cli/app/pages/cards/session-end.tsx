import type { ReactElement } from "react";
import { Link } from "wouter";
import { plural } from "../../../../graders/model/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { CardQueue } from "../../../workspace/api/cards.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { dateText } from "./date-text.ts";

interface Props {
  readonly queue: CardQueue;
  readonly rated: number;
  /** Undefined if no more cards are waiting. */
  readonly onContinue: (() => void) | undefined;
}

/** Says why no card is shown, and where to go from here. */
export function SessionEnd({
  queue: { nextDue, awaitedLesson },
  rated,
  onContinue,
}: Props): ReactElement {
  if (nextDue === undefined && awaitedLesson !== undefined)
    return (
      <>
        <h2>Your first cards come after a lesson</h2>
        <p>
          Read a lesson, and its cards appear here. If you know a topic already, pick its chapter
          below.
        </p>
        <ButtonLink variant="primary" href={ADDRESS.lesson(awaitedLesson.name)}>
          Read “{awaitedLesson.title}”
        </ButtonLink>
      </>
    );
  if (nextDue === undefined && rated === 0)
    return <h2>These cards open when you solve their kata</h2>;
  return (
    <>
      <h2>
        {rated === 0 ? "No cards are due" : `You practiced ${rated} ${plural(rated, "card")}`}
      </h2>
      <p>
        {onContinue
          ? "More are waiting, but this is a good time for a break."
          : nextDue && `The next review is on ${dateText(nextDue)}.`}{" "}
        {awaitedLesson && (
          <>
            For new cards, read{" "}
            <Link href={ADDRESS.lesson(awaitedLesson.name)}>{awaitedLesson.title}</Link>.
          </>
        )}
      </p>
      <div className="button-row">
        <ButtonLink variant="primary" href={ADDRESS.today}>
          Back to Today
        </ButtonLink>
        {onContinue && <Button onClick={onContinue}>Keep going</Button>}
      </div>
    </>
  );
}
