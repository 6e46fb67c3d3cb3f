import { Fragment, type ReactElement } from "react";
import { OTHER_DESIGNS } from "../../../../graders/rounds/index.ts";
import { firstUses } from "../../../ui/guide/plain-terms.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { ConfirmButton } from "../../controls/confirm-button.tsx";
import { epochMs } from "../use-epoch.ts";
import { useGuide } from "./guide-context.ts";
import { NO_NOTES, withClock } from "./guide-notes.ts";
import { Prose } from "./prose.tsx";
import { StoryStages } from "./story-stages.tsx";
import { TermList } from "./term-list.tsx";

/** The briefing for an interviewer who has never seen the design problem. */
export function Briefing(): ReactElement {
  const { guide, story, notes, change, steps, goTo } = useGuide();
  const { task, features, topics, hardParts, expectations, terms } = guide;
  const newTerms = firstUses();
  const hasBegun = notes.clock.since !== undefined || notes.clock.elapsedMs > 0;
  const begin = (): void => {
    change((it) => withClock(it, true, epochMs()));
    goTo(steps[0]);
  };
  return (
    <>
      <div className="guide-body">
        <h2 className="guide-title">You are the interviewer</h2>
        <p>
          Your friend designs a system for {terms.minutes} minutes, in an app called kata, and
          shares their screen. This page tells you what to say and what to listen for, so you need
          not know the answer. Keep it to yourself. This briefing takes a few minutes.
        </p>
        <h3>The problem</h3>
        <blockquote>{task}</blockquote>
        <ul>
          {features.map((it) => (
            <li key={it}>{withCode(it)}</li>
          ))}
        </ul>
        <TermList terms={newTerms([task, ...features].join(" "))} />
        <h3>The hard parts</h3>
        <ul>
          {topics.map((it) => (
            <li key={it}>{it}</li>
          ))}
        </ul>
        <TermList terms={newTerms(topics.join(" "))} />
        {hardParts.map(({ question, answer }) => (
          <Fragment key={question}>
            <p>
              <strong>{question}</strong> {withCode(answer)}
            </p>
            <TermList terms={newTerms(`${question} ${answer}`)} />
          </Fragment>
        ))}
        {story && (
          <>
            <h3>What goes wrong in a simple design</h3>
            <p className="soft">If you have five more minutes, open these short stories.</p>
            <StoryStages story={story} />
          </>
        )}
        <h3>What good looks like in a {terms.level} interview</h3>
        <Prose text={expectations.map((it) => `- ${it}`).join("\n")} />
        <TermList terms={newTerms(expectations.join(" "))} />
        <h3>How to lead</h3>
        <ul>
          <li>Read the blue box aloud. Then let them do most of the talking.</li>
          <li>Tick the points that you hear. If you cannot follow, ask: "Why?"</li>
          <li>Give a hint only after half a minute of being stuck. Keep answers for afterward.</li>
          <li>{OTHER_DESIGNS}</li>
        </ul>
        {hasBegun && (
          <ConfirmButton
            variant="link"
            question="Start over?"
            consequence="This clears the clock and all your notes."
            action="Clear everything"
            onConfirm={() => change(() => NO_NOTES)}
          >
            Start over
          </ConfirmButton>
        )}
      </div>
      <div className="guide-moves">
        <Button variant="primary" size="large" onClick={begin}>
          {hasBegun ? "Go to the first step" : "Start the interview"}
        </Button>
      </div>
    </>
  );
}
