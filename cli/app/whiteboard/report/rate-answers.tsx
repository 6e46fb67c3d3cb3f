import { type KeyboardEvent, type ReactElement, useState } from "react";
import type { DiscussionQuestion } from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { latinKey } from "../../controls/latin-key.ts";
import { PointTicks, toggled } from "../../controls/point-ticks.tsx";

export type SaveRating = (question: string, made: readonly number[]) => Promise<void>;

interface Props {
  readonly questions: readonly DiscussionQuestion[];
  readonly onRate: SaveRating;
  readonly onClose: () => void;
}

/** Lets the user rate their answers one by one, starting at the first unrated question. */
export function RateAnswers({ questions, onRate, onClose }: Props): ReactElement | null {
  const firstUnrated = questions.findIndex(({ made }) => made === undefined);
  const [at, setAt] = useState(Math.max(0, firstUnrated));
  const question = questions[at];
  if (question === undefined) return null;
  const goOn = (): void => (at + 1 < questions.length ? setAt(at + 1) : onClose());
  return (
    <section className="rate-answers" aria-label="Rate your answers">
      <header className="button-row">
        <nav className="button-row" aria-label="Questions">
          {questions.map(({ id, made }, index) => (
            <Button
              key={id}
              aria-label={`Question ${index + 1}, ${made === undefined ? "not rated" : "self-rated"}`}
              aria-current={index === at}
              data-tone={made && "good"}
              variant={made && "tinted"}
              onClick={() => setAt(index)}
            >
              {index + 1}
            </Button>
          ))}
        </nav>
        <Button onClick={onClose}>Back to the report</Button>
      </header>
      <Rating
        key={question.id}
        question={question}
        onSave={(made) => onRate(question.id, made).then(goOn)}
        onSkip={goOn}
      />
    </section>
  );
}

function Rating({
  question: { ask, replies, answer, points, made = [] },
  onSave,
  onSkip,
}: {
  readonly question: DiscussionQuestion;
  readonly onSave: (made: readonly number[]) => Promise<void>;
  readonly onSkip: () => void;
}): ReactElement {
  const [ticked, setTicked] = useState(made);
  const [error, setError] = useState<Error | null>(null);
  const toggle = (at: number): void => setTicked((all) => toggled(all, at));
  const save = (): void => void onSave(ticked).catch(setError);
  // Handle keys on this element instead of the window, since a whiteboard beside it has its own shortcuts.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
    const point = Number(latinKey(event.nativeEvent)) - 1;
    // Enter saves only if a point is ticked, so that a double press does not also rate the next answer.
    if (event.key === "Enter" && ticked.length > 0 && !(event.target instanceof HTMLButtonElement))
      save();
    else if (points[point] !== undefined) toggle(point);
    else return;
    event.stopPropagation();
  };
  return (
    <div role="group" aria-label={ask} tabIndex={-1} ref={takeFocus} onKeyDown={onKeyDown}>
      <h2>{withCode(ask)}</h2>
      <div className="both-answers">
        <Card>
          <h3>Your answer</h3>
          {replies.map((reply, at) => (
            <p key={at}>{reply}</p>
          ))}
          {replies.length === 0 && (
            <p className="soft">You typed nothing. If you answered aloud, rate what you said.</p>
          )}
        </Card>
        {answer !== undefined && (
          <Card tone="strong">
            <h3>A strong answer</h3>
            <p>{withCode(answer)}</p>
          </Card>
        )}
      </div>
      <PointTicks points={points.map((it) => withCode(it))} ticked={ticked} onToggle={toggle} />
      <ErrorNotice error={error} />
      <footer className="button-row">
        <Button variant="primary" onClick={save}>
          Save {ticked.length} of {points.length} {ticked.length > 0 && <kbd>Enter</kbd>}
        </Button>
        <Button onClick={onSkip}>Skip</Button>
        <span className="soft">This is marked as self-rated, and changes no score.</span>
      </footer>
    </div>
  );
}

/** Focuses a new question, and scrolls it into view. */
function takeFocus(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true });
  element?.parentElement?.scrollIntoView({ block: "nearest" });
}
