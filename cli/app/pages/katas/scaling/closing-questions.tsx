import type { ReactElement } from "react";
import type { FollowUp } from "../../../../../graders/rounds/index.ts";
import { standingText } from "../../../../ui/scaling/scaling-facts.ts";
import type { OpenScaling } from "../../../../workspace/api/scaling.ts";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { useAction } from "../../../data/use-workspace.ts";

interface Props {
  readonly round: OpenScaling;
  readonly onBack: () => void;
}

/** The interviewer's last questions. An answer is saved when its field loses the focus. */
export function ClosingQuestions({ round, onBack }: Props): ReactElement {
  const { task: slug, runs, followUps } = round;
  const save = useAction(({ scaling }, followUp: FollowUp) =>
    scaling.answer({ slug, ...followUp }),
  );
  const finish = useAction(({ scaling }) => scaling.finish({ slug }));
  return (
    <div className="closing-questions">
      <h2>Questions about your figures</h2>
      <p className="soft">
        Your best run counts. {standingText(runs, "best")} Answer aloud, or type a few lines for the
        report. Answers are not scored.
      </p>
      {followUps.map(({ question, answer }) => (
        <label key={question}>
          {question.replaceAll("`", "")}
          <textarea
            rows={3}
            maxLength={10_000}
            defaultValue={answer}
            onBlur={({ target }) => save.mutate({ question, answer: target.value })}
          />
        </label>
      ))}
      <ErrorNotice error={save.error ?? finish.error} />
      <button
        type="button"
        className="primary"
        disabled={finish.isPending}
        onClick={() => finish.mutate()}
      >
        End the round
      </button>{" "}
      <button type="button" onClick={onBack}>
        Keep working
      </button>
    </div>
  );
}
