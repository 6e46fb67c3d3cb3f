import { type ReactElement, useState } from "react";
import {
  type FriendResult,
  type InterviewGuide,
  ratedRows,
  ratingSummary,
  RESULT_LIMITS,
} from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { messageText } from "../messages/message-text.ts";
import { SendBox } from "../messages/send-box.tsx";
import { useGuide } from "./guide-context.ts";
import { type GuideNotes, resultOf } from "./guide-notes.ts";

const FIELDS = {
  wentWell: "What went well?",
  toPractice: "What one thing should they practice?",
} as const;

/** The rubric form, and the message that sends the feedback to the candidate. */
export function FeedbackForm(): ReactElement {
  const { guide, notes, change, site } = useGuide();
  const [sent, setSent] = useState<{ readonly notes: GuideNotes; readonly text: string }>();
  const [error, setError] = useState<Error>();
  const result = resultOf(notes, guide.terms);
  const send = (): void =>
    void feedbackText(guide, result, site).then((text) => setSent({ notes, text }), setError);
  return (
    <div className="guide-feedback">
      <h2>Your feedback</h2>
      <p>
        For each skill, choose the line that is closest to what you saw. Be honest: a kind score
        teaches them nothing. You can take notes here during the interview too.
      </p>
      {result.answers.length > 0 && (
        <details>
          <summary>What you ticked during the interview</summary>
          {result.answers.map(({ ask, heard, missed }) => (
            <p key={ask}>
              <strong>
                {heard} of {heard + missed.length}:
              </strong>{" "}
              {withCode(ask)}
            </p>
          ))}
        </details>
      )}
      {guide.rubric.map((row) => (
        <RubricRow key={row.id} row={row} />
      ))}
      {(["wentWell", "toPractice"] as const).map((field) => (
        <label key={field} className="guide-field">
          {FIELDS[field]}
          <textarea
            rows={2}
            maxLength={RESULT_LIMITS.note}
            value={notes[field]}
            onChange={({ target: { value } }) => change((it) => ({ ...it, [field]: value }))}
          />
        </label>
      ))}
      <label className="guide-field">
        Your name (optional)
        <input
          type="text"
          maxLength={RESULT_LIMITS.name}
          value={notes.name}
          onChange={({ target: { value } }) => change((it) => ({ ...it, name: value }))}
        />
      </label>
      <p className="soft">The points that you ticked during the interview are sent along.</p>
      {sent?.notes === notes ? (
        <SendBox label="Your feedback, as a message" text={sent.text} copiesAtOnce />
      ) : (
        <Button variant="primary" size="large" onClick={send}>
          Send my feedback
        </Button>
      )}
      <ErrorNotice error={error} />
    </div>
  );
}

function RubricRow({
  row: { id, label, anchors, expect },
}: {
  readonly row: InterviewGuide["rubric"][number];
}): ReactElement {
  const { guide, notes, change } = useGuide();
  const { level } = guide.terms;
  const { score, note = "" } = notes.ratings[id] ?? {};
  const rate = (part: Partial<GuideNotes["ratings"][string]>): void =>
    change((it) => ({ ...it, ratings: { ...it.ratings, [id]: { score, note, ...part } } }));
  return (
    <fieldset className="guide-points">
      <legend>{label}</legend>
      {anchors.map((anchor, at) => (
        <label key={anchor} className="option">
          <input
            type="radio"
            name={id}
            checked={score === at + 1}
            onChange={() => rate({ score: at + 1 })}
          />
          <span>
            <strong>{at + 1}</strong> {anchor}{" "}
            {expect[level] === at + 1 && <span className="pill">the {level} bar</span>}
          </span>
        </label>
      ))}
      <label className="option soft">
        <input
          type="radio"
          name={id}
          checked={score === undefined}
          onChange={() => rate({ score: undefined })}
        />
        <span>I cannot say</span>
      </label>
      <textarea
        aria-label={`Note on ${label}`}
        placeholder="What did they say or do?"
        rows={1}
        maxLength={RESULT_LIMITS.note}
        value={note}
        onChange={({ target }) => rate({ note: target.value })}
      />
    </fieldset>
  );
}

/** The friend's feedback as a message: a readable summary, then the full result packed for kata to import. */
async function feedbackText(
  { title, rubric }: InterviewGuide,
  result: FriendResult,
  site: string | undefined,
): Promise<string> {
  const { wentWell, toPractice } = result;
  return [
    `My feedback on your ${title} interview. ${ratingSummary(rubric, result)}`,
    ...ratedRows(rubric, result).flatMap(({ label, score, expected }) =>
      score === undefined ? [] : `${label}: ${score} of 4 (expected: ${expected})`,
    ),
    ...(wentWell === "" ? [] : [`Went well: ${wentWell}`]),
    ...(toPractice === "" ? [] : [`To practice: ${toPractice}`]),
    "",
    site === undefined
      ? "To keep it, paste this whole message into the interview's report in kata."
      : "To keep it, open this link in the browser that you drew in, or paste it into the interview's report.",
    await messageText({ kind: "result", ...result }, site),
  ].join("\n");
}
