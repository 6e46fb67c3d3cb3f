import { type ReactElement, useEffect, useRef } from "react";
import { statementOf } from "../../../../../graders/designs/index.ts";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { Banner } from "../../../../ui/parts/banner.tsx";
import { Button } from "../../../../ui/parts/button.tsx";
import { takeFocus } from "../../../controls/take-focus.ts";
import { withCode } from "../../../whiteboard/findings/findings.tsx";
import { StateMark } from "../../../whiteboard/review/challenge-row.tsx";
import { QuestionChoices } from "../../../whiteboard/review/choice-list.tsx";
import { ItemPrompt } from "../../../whiteboard/review/item-prompt.tsx";
import { UnrunChanges } from "../../../whiteboard/review/unrun-changes.tsx";
import { useRerunNotice } from "../../../whiteboard/review/use-rerun-notice.ts";
import type { StepEditing } from "../../../whiteboard/review/use-step-editing.ts";
import { useWhiteboard } from "../../../whiteboard/state/whiteboard.ts";
import type { LevelProps } from "../answer-props.ts";
import { LevelDebrief } from "./level-debrief.tsx";
import { LevelHelp } from "./level-help.tsx";

/** The kinds of item that have a form of their own. The others are fixed on the board. */
const ASKING = ["choose", "proposals", "tick", "size", "partitionKey"];

/** A level's column: the story, the goals, and help. Once the level is solved, a comparison with our fix replaces the story. */
export function LevelCard(props: LevelProps & { readonly steps: StepEditing }): ReactElement {
  const { learner, stage, level, verdict, steps } = props;
  const {
    isSolved,
    goals,
    items: [item],
  } = verdict;
  const { board, sheet, editedSheet } = useWhiteboard();
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isSolved) card.current?.scrollIntoView({ block: "start" });
  }, [isSolved]);
  const used = board.diagrams.flatMap((it) => it.steps).flatMap(({ from, to }) => [from, to]);
  const unused = board.boxes.findLast(({ name }) => !used.includes(name));
  const needsMoreThanSize =
    level.criteria.reductions.length === 0 &&
    verdict.findings.some(({ check }) => ["peak", "hotKey", "cost"].includes(check));
  const notice = useRerunNotice(verdict.items);
  const [finding] = item?.findings ?? [];
  const isAsked =
    ASKING.includes(item?.kind ?? "") ||
    (finding?.rule === "wrong-answer" && !finding.params.isAtStep);
  const question = item && isAsked && (item.ask ?? statementOf(item.says));
  return (
    <>
      {learner.warnings.map((it) => (
        <Banner key={it} tone="warn" role="alert">
          <p>{it}</p>
        </Banner>
      ))}
      <div ref={card} className="challenge-card" data-state={isSolved ? "passed" : undefined}>
        <h2 ref={takeFocus} tabIndex={-1}>
          {stage.title}
        </h2>
        {!isSolved && <Markdown document={stage.text} />}
        <h3 aria-live="polite">{isSolved ? "Solved: your fix works" : "Fix it on the board"}</h3>
        <ul className="level-goals" aria-label="Goals" aria-live="polite">
          {goals.map(({ id, text, isMet, detail }) => (
            <li key={id} data-goal={id}>
              <StateMark
                state={isMet ? "passed" : detail === question ? "needs-answer" : "failed"}
                isLabeled
              />
              <span>
                {withCode(text)}{" "}
                {detail && detail !== question && <small>{withCode(detail)}</small>}
              </span>
            </li>
          ))}
        </ul>
        <UnrunChanges />
        {verdict.debrief ? (
          <LevelDebrief stage={stage} verdict={verdict} debrief={verdict.debrief} />
        ) : (
          <>
            <p className="technique soft" role="status">
              {sheet.text !== level.sheet && (progressOf(props, isAsked) ?? notice)}
            </p>
            {unused && !steps.isEditing && (
              <p>
                No step uses <b>{unused.name}</b> yet, so it changes nothing.
              </p>
            )}
            {sheet.text === level.sheet && editedSheet.text === level.sheet && (
              <p>
                Click a box, an arrow or a step, and change it. Then run your design.
                {needsMoreThanSize && " Resizing alone does not solve this level."}
              </p>
            )}
            {item && isAsked && <ItemPrompt key={item.key} item={item} steps={steps} />}
            {!steps.isEditing && item?.kind === "choose" && item.answerBy === "newStep" && (
              <details>
                <summary>One of my steps already does this</summary>
                <QuestionChoices key={item.key} question={item.question} />
              </details>
            )}
          </>
        )}
        <LevelHelp {...props} />
        {!isSolved && (
          <details
            open={
              stage.question === undefined || learner.stages.get(stage.id)?.prediction === "shown"
            }
          >
            <summary>What went wrong</summary>
            {stage.askedFor?.kind === "number" && (
              <Markdown document={`${stage.question}\n\n${stage.askedFor.formula}`} />
            )}
            <Markdown document={stage.explanation} />
            <Button
              variant="link"
              onClick={() => learner.click(stage.id, { view: "answer", fix: null })}
            >
              See it in detail
            </Button>
          </details>
        )}
      </div>
    </>
  );
}

/** What the learner's changes have achieved in a level that is not solved yet. */
function progressOf({ stage, level, verdict }: LevelProps, isAsked: boolean): string | undefined {
  const {
    goals: [main, intact],
    findings,
  } = verdict;
  if (isAsked && findings[0]?.rule !== stage.design.findings[0]?.rule)
    return "Your change needs one more detail";
  if (verdict.looseLine !== undefined) return "Your fix is not complete yet";
  if (main?.isMet) return "That fixed the problem, but another goal is not met";
  const isAnyCured = level.criteria.checks.some((id) =>
    findings.every(({ check }) => check !== id),
  );
  return isAnyCured && intact?.isMet && findings.length > 0
    ? "That fixed part of the problem. The goal says what is left"
    : undefined;
}
