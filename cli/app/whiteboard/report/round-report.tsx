import { type ReactElement, type ReactNode, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { Session } from "../../../../graders/rounds/index.ts";
import { debriefOf, type Practice, type Resources } from "../../../../graders/study/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { FirstPage } from "./first-page.tsx";
import { RateAnswers, type SaveRating } from "./rate-answers.tsx";
import { ReportDetails } from "./report-details.tsx";

interface Props {
  readonly session: Session;
  readonly sheet: string;
  readonly onRate: SaveRating;
  /** `resources` and `renderLink` are omitted on a page without a workspace. */
  readonly resources?: Resources;
  readonly renderLink?: (practice: Practice) => ReactNode;
}

export function RoundReport(props: Props): ReactElement {
  const { session, sheet, resources, onRate, renderLink } = props;
  const debrief = useMemo(() => debriefOf(session, sheet, resources), [session, sheet, resources]);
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
