import type { ReactElement } from "react";
import { Link } from "wouter";
import type { Stage } from "../../../../graders/designs/index.ts";
import { headingId } from "../../../ui/markdown/heading-id.ts";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import { EXPLANATION } from "../../../ui/walk-through/anchors.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { TextProps } from "./answer-props.ts";
import { BoxGuide } from "./box-guide.tsx";
import { ChangeList } from "./change-list.tsx";
import { FindingNotes } from "./finding-notes.tsx";
import { FixChoice } from "./fix-choice.tsx";
import { PageTurn } from "./page-turn.tsx";
import { predict, stageState } from "./stage-state.ts";
import { StepChoices } from "./step-choices.tsx";
import { useReveal } from "./use-reveal.ts";
import { verdictOf } from "./verdict.ts";

/** The scene and the question, and after the prediction, what happens and the fixes. */
export function StageText(props: TextProps & { readonly stage: Stage }): ReactElement {
  const { answer, learner, entry, stage, isOneColumn, boardOf } = props;
  const state = stageState(stage, learner);
  const { isAsking, isDone } = state;
  const isThrough = !isAsking && (isDone || learner.isReading);
  const question = useReveal<HTMLDivElement>(state.prediction);
  const verdict = isAsking ? undefined : verdictOf(stage, state);
  const { lesson, kata, design } = stage;
  return (
    <>
      <Markdown document={stage.text} />
      <Card
        ref={question}
        className="walk-question"
        tone={verdict?.tone ?? "strong"}
        tabIndex={-1}
        role="group"
        aria-label="Prediction"
      >
        <h2 className="walk-caption">Predict</h2>
        <Markdown document={stage.question} />
        {verdict ? (
          <p className="verdict">
            <strong>{verdict.headline}</strong> {verdict.sentences.join(" ")}
          </p>
        ) : (
          <>
            <p className="how">{HOW[isOneColumn ? "below" : "beside"][stage.culprit.kind]}</p>
            {!isOneColumn && (
              <StepChoices stage={stage} onPick={(line) => predict(stage, learner, line)} />
            )}
            <Button onClick={() => predict(stage, learner)}>I'm not sure, show me</Button>
          </>
        )}
      </Card>
      {!isAsking && (
        <>
          <div id={EXPLANATION}>
            <Markdown document={stage.explanation} />
          </div>
          <FindingNotes design={design} system={answer.page.system} />
        </>
      )}
      <BoxGuide {...props} />
      {!isAsking && (
        <ChangeList
          answer={answer}
          title="What has changed since the last stage"
          before={entry.before}
          design={design}
          isOpen={false}
        />
      )}
      {boardOf()}
      {!isAsking && <FixChoice {...props} state={state} />}
      <PageTurn answer={answer} current={entry.id} isSkipping={!isThrough} />
      {isThrough && (
        <ul className="cards walk-links">
          {lesson && (
            <li>
              <Card
                as={Link}
                padding="compact"
                href={ADDRESS.lessonSection(lesson.chapter, headingId(lesson.heading))}
              >
                <small>Read the lesson</small> {lesson.heading}
              </Card>
            </li>
          )}
          {kata !== undefined && (
            <li>
              <Card as={Link} padding="compact" href={ADDRESS.kata(kata)}>
                <small>Build this part in code</small> {kata}
              </Card>
            </li>
          )}
          <li>
            <Card
              as={Link}
              padding="compact"
              href={ADDRESS.answerCopy(answer.slug, entry.id, state.fix?.id)}
            >
              <small>Try a fix that is not listed</small> Open this design as my own
            </Card>
          </li>
        </ul>
      )}
    </>
  );
}

const HOW = {
  beside: {
    box: "Click that box on the board to the right →",
    step: "Click that step on the board to the right →",
  },
  below: {
    box: "Tap that box on the board below ↓",
    step: "Tap that step on the board below, or in its list ↓",
  },
} as const;
