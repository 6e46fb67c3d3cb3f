import { type ReactElement, useEffect, useRef } from "react";
import {
  isOpenPoint,
  type LevelVerdict,
  type OpenItem,
  statementOf,
} from "../../../../../graders/designs/index.ts";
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

/** The kinds of open item that the learner answers in a form. All other kinds are fixed on the board. */
const ASKING = ["choose", "proposals", "tick", "partitionKey"];

interface Props extends LevelProps {
  readonly steps: StepEditing;
}

/** A level's column: the story, the goals, and help. Once the level is solved, a comparison with our fix replaces the story. */
export function LevelCard(props: Props): ReactElement {
  const { learner, stage, verdict } = props;
  const { isSolved } = verdict;
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isSolved) card.current?.scrollIntoView({ block: "start" });
  }, [isSolved]);
  const notice = useRerunNotice(verdict.items);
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
        <Goals {...props} />
        <UnrunChanges />
        {verdict.debrief ? (
          <LevelDebrief stage={stage} verdict={verdict} debrief={verdict.debrief} />
        ) : (
          <NextMove {...props} notice={notice} />
        )}
        <LevelHelp {...props} />
        {!isSolved && <WhatWentWrong {...props} />}
      </div>
    </>
  );
}

/** The first open item, if the learner answers it in a form. */
function askedItem({ items: [item] }: LevelVerdict): OpenItem | undefined {
  if (item === undefined) return undefined;
  const [finding] = item.findings;
  const isWrongTick = finding?.rule === "wrong-answer" && !finding.params.isAtStep;
  return ASKING.includes(item.kind) || isWrongTick || isOpenPoint(item) ? item : undefined;
}

function Goals({ verdict }: LevelProps): ReactElement {
  const [item] = verdict.items;
  const question = item && askedItem(verdict) !== undefined && (item.ask ?? statementOf(item.says));
  // A failed test has its own place below the goals.
  const firstUnmet = verdict.goals.find(({ isMet }) => !isMet);
  const shownBelow = item?.says.rule === "scenario-fails" ? firstUnmet?.detail : question;
  return (
    <ul className="level-goals" aria-label="Goals" aria-live="polite">
      {verdict.goals.map(({ id, text, isMet, isUntested, detail }) => {
        const metState = isUntested ? "untested" : "passed";
        const unmetState = detail === question ? "open" : "failed";
        return (
          <li key={id} data-goal={id}>
            <StateMark state={isMet ? metState : unmetState} isLabeled />
            <span>
              {withCode(text)} {isUntested && <small>Drawn, but not tested.</small>}
              {detail && detail !== shownBelow && <small>{withCode(detail)}</small>}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

/** What the learner's changes have achieved so far, and what to do or answer next. */
function NextMove(props: Props & { readonly notice: string | undefined }): ReactElement {
  const { level, verdict, steps, notice } = props;
  const { board, sheet, editedSheet } = useWhiteboard();
  const [item] = verdict.items;
  const asked = askedItem(verdict);
  const isTest = item?.says.rule === "scenario-fails";
  const prompted = isTest ? item : asked;
  const used = board.diagrams.flatMap((it) => it.steps).flatMap(({ from, to }) => [from, to]);
  const unused = board.boxes.findLast(({ name }) => !used.includes(name));
  const isUntouched = sheet.text === level.sheet && editedSheet.text === level.sheet;
  const needsMoreThanSize =
    level.criteria.reductions.length === 0 &&
    verdict.findings.some(({ check }) => ["peak", "hotKey", "cost"].includes(check));
  const asksForStep = item?.kind === "choose" && item.answerBy === "newStep";
  return (
    <>
      <p className="technique soft" role="status">
        {sheet.text !== level.sheet && (progressOf(props, asked !== undefined) ?? notice)}
      </p>
      {unused && !steps.isEditing && (
        <p>
          No step uses <b>{unused.name}</b> yet, so it changes nothing.
        </p>
      )}
      {isUntouched && !isTest && (
        <p>
          Click a box, an arrow or a step, and change it. Then run your design.
          {needsMoreThanSize && " Resizing alone does not solve this stage."}
        </p>
      )}
      {prompted && (
        <ItemPrompt key={prompted.key} item={prompted} items={verdict.items} steps={steps} />
      )}
      {asksForStep && !steps.isEditing && (
        <details>
          <summary>One of my steps already does this</summary>
          <QuestionChoices key={item.key} question={item.question} />
        </details>
      )}
    </>
  );
}

/** The explanation of the stage's failure. It starts folded if the learner has tried to predict the failure. */
function WhatWentWrong({ learner, stage }: LevelProps): ReactElement {
  const isOpen =
    stage.question === undefined || learner.stages.get(stage.id)?.prediction === "shown";
  return (
    <details open={isOpen}>
      <summary>What went wrong</summary>
      {stage.askedFor?.kind === "number" && (
        <Markdown document={`${stage.question}\n\n${stage.askedFor.calculation}`} />
      )}
      <Markdown document={stage.explanation} />
      <Button variant="link" onClick={() => learner.click(stage.id, { view: "answer", fix: null })}>
        See it in detail
      </Button>
    </details>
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
