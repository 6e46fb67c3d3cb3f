import type { ReactElement } from "react";
import {
  type AgendaEntry,
  inOwnWords,
  largeStoresOf,
  ownFollowUp,
  partNoteOf,
  REQUESTS_ENTRY,
  statementOf,
  type techniqueUsed,
} from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { withCode } from "../findings/findings.tsx";
import { useAgenda } from "../state/use-agenda.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { StoredAnswers } from "./readings.tsx";
import { QuestionToExplain } from "./to-explain.tsx";
import { useGuide } from "./use-guide.ts";
import { WrittenPart } from "./written-part.tsx";

interface Props {
  readonly entry: AgendaEntry;
  readonly technique: ReturnType<typeof techniqueUsed>;
  readonly onExplain: () => void;
}

/** The card body for an entry with nothing to fix: why it passed, or why kata did not test it. */
export function SettledEntry({ entry, technique, onExplain }: Props): ReactElement {
  const { id, state, challenge } = entry;
  const { run, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const guide = useGuide(id);
  if (id === REQUESTS_ENTRY)
    return (
      <p>
        {state === "passed"
          ? "Every request has the steps that it needs."
          : "An open challenge still keeps a request from working."}
      </p>
    );
  if (challenge === undefined || guide === undefined)
    return (
      <>
        <WrittenPart part="api" isFolded />
        <WrittenPart part="dataModel" isFolded />
      </>
    );
  const blueprint = run?.calculation?.blueprint;
  const { tried = [], toExplain } = challenge;
  // A card stays short, with one claim. The terminal lists them all.
  const [claim] = inOwnWords(blueprint, tried);
  const stores = run ? largeStoresOf(run.report.design, challenge) : [];
  const groundList = (
    <>
      {claim && <p className="grounds">{withCode(statementOf(claim))}</p>}
      {stores.map(({ params: { box, machines } }) => (
        <p key={box}>
          <b>Defend this size:</b> {machines} machines for {box}.
        </p>
      ))}
    </>
  );
  const partNote = partNoteOf(challenge);
  if (toExplain !== undefined)
    return (
      <>
        {partNote && <p>{partNote}</p>}
        {groundList}
        <QuestionToExplain {...toExplain} />
      </>
    );
  if (state === "passed")
    return (
      <>
        <h4 className="technique">{technique?.name ?? "Nothing broke in your design"}</h4>
        {groundList}
        {technique ? (
          <p>
            {technique.meaning} You use this in{" "}
            <b>{technique.route.task?.label ?? "a background job"}</b>, at{" "}
            {technique.step.from.name} → {technique.step.to.name}.
          </p>
        ) : (
          <p>
            Your design may work differently. <b>The usual way: {guide.techniques[0]}.</b>{" "}
            {withCode(guide.explanation)}
          </p>
        )}
        <p>
          <b>{technique ? "Trade-off." : "The usual way’s trade-off."}</b>{" "}
          {withCode(technique?.tradeOff ?? guide.tradeOff)}
        </p>
        {!ui.isRunLocked && run?.calculation && (
          <details>
            <summary>An interviewer’s follow-up</summary>
            <blockquote>“{withCode(ownFollowUp(run.calculation, guide).ask)}”</blockquote>
          </details>
        )}
      </>
    );

  if (challenge.reasons[0]?.rule === "challenge-waits-for-answer") return <AwaitedAnswers />;
  const reasons = new Set(inOwnWords(blueprint, challenge.reasons).map(statementOf));
  const leftOut = guide.requests.find((request) => blueprint?.sketched.includes(request));
  const isUnverified = state === "on-your-word";
  return (
    <>
      {isUnverified && <h4>Your explanation closes this. kata has not tested it.</h4>}
      {[...reasons].map((reason) => (
        <p key={reason}>{withCode(reason)}</p>
      ))}
      {reasons.size === 0 && <p>This depends on another open problem. Fix that first.</p>}
      {isUnverified && (
        <>
          <WrittenPart part="dataModel" isFolded />
          <ul className="readings">
            <StoredAnswers />
          </ul>
        </>
      )}
      {challenge.explanation && <blockquote>“{challenge.explanation}”</blockquote>}
      <div className="review-actions">
        {leftOut && <Button onClick={() => dispatch.traceRequest(leftOut)}>Trace it</Button>}
        {leftOut && <Button onClick={onExplain}>Explain it in words</Button>}
        {isUnverified && <Button onClick={onExplain}>Change your explanation</Button>}
      </div>
    </>
  );
}

/** Names the entries with open questions, which a challenge waits for. */
function AwaitedAnswers(): ReactElement {
  const titles = useAgenda()
    .filter(({ items, isOptional }) => !isOptional && items.some(({ kind }) => kind !== "failure"))
    .map(({ title }) => `“${title}”`);
  return (
    <p>
      kata runs this once you have answered the open questions
      {titles.length > 0 && ` under ${titles.join(", ")}`}.
    </p>
  );
}
