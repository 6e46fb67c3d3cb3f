import { type ReactElement, type ReactNode, use, useMemo } from "react";
import {
  type Challenge,
  inOwnWords,
  messageOf,
  type OpenItem,
  remedyFor,
  statementOf,
  suggestChange,
  type SuggestedChange,
  techniqueOf,
} from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { leftChallenges } from "../../data/left-challenges.ts";
import { withCode } from "../findings/findings.tsx";
import { HasLessons, LessonLink } from "../findings/lesson-link.tsx";
import { stepIdea } from "../hints/hints.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { CompareAddress, usePage } from "../state/page.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { changeLines } from "./change-lines.ts";
import { choiceText } from "./choice-text.ts";

interface Props {
  readonly guide: Challenge | undefined;
  readonly item: OpenItem;
}

/** The answer to "I don't know": the idea with its name, the change on this board, and where to read more. */
export function ChallengeHelp({ guide, item }: Props): ReactElement {
  const { slug } = usePage().system;
  const { sheet, subject, run } = useWhiteboard();
  const change = useMemo(
    () =>
      subject && run?.report.design
        ? suggestChange(subject, sheet.text, run.report.design, item)
        : undefined,
    [subject, run, sheet.text, item],
  );
  const [attribute = "", value = ""] = change?.choice?.answer.split("=") ?? [];
  const technique = techniqueOf(attribute, value) ?? guide?.techniques.join(", ");
  // Only the user's own design has an address to come back to.
  const stage = use(HasLessons) && use(CompareAddress) !== undefined && guide?.stage;
  return (
    <section className="challenge-help" aria-label="Help" aria-live="polite">
      {guide && (
        <>
          <h4 className="technique">{technique}</h4>
          <p>{withCode(guide.explanation)}</p>
        </>
      )}
      <h5>On your board</h5>
      <ChangeToMake item={item} change={change} />
      <div onClick={() => guide && leftChallenges.set(slug, guide.id)}>
        {stage ? (
          <a href={`#${ADDRESS.answerPart(slug, stage)}`}>See it in the walk-through</a>
        ) : (
          <LessonLink lesson={guide?.lesson ?? messageOf(item.says).lesson} />
        )}
      </div>
    </section>
  );
}

/** The user types a change to one step. kata offers to make a larger one. */
function ChangeToMake({
  item,
  change,
}: {
  item: OpenItem;
  change: SuggestedChange | undefined;
}): ReactNode {
  const whiteboard = useWhiteboard();
  const { sheet } = whiteboard;
  if (
    change?.choice &&
    item.kind === "choose" &&
    item.answerBy === "setting" &&
    item.says.rule !== "ask-partition-keys"
  )
    return <p>This works: {withCode(choiceText(item.question, change.choice))}</p>;
  const { lines = [], phrase } = change ? changeLines(sheet.text, change.changedSheet) : {};
  if (phrase !== undefined)
    return (
      <>
        <p>Click the step {phrase.step}, and type:</p>
        <pre>{phrase.text}</pre>
        <p>{withCode(change?.choice?.meaning ?? adviceOn(whiteboard, item))}</p>
      </>
    );
  return (
    <>
      <p>{withCode(adviceOn(whiteboard, item))}</p>
      {change && (
        <>
          <pre>
            {lines.map(({ text, isRemoved }, at) =>
              isRemoved ? <del key={at}>{text}</del> : <ins key={at}>{text}</ins>,
            )}
          </pre>
          <Button onClick={() => sheet.edit(keepingPlaces(() => change.changedSheet))}>
            Make this change
          </Button>
        </>
      )}
    </>
  );
}

/** The idea that settles an item, computed for this design where that is possible. */
function adviceOn({ subject, run }: Whiteboard, item: OpenItem): string {
  if (subject === undefined || run?.calculation === undefined) return "";
  if (item.kind === "trace") return stepIdea(subject.task, item.request, item.step);
  const finding = item.failure?.finding;
  const remedy = finding && remedyFor(subject, run.calculation, finding);
  const says = inOwnWords(run.calculation.blueprint, remedy ?? finding ?? item.says);
  const { hint, why } = messageOf(says);
  const advice = [finding ? statementOf(says) : why, hint].filter(Boolean).join(" ");
  return advice || "Pick what is true of your design. If nothing fits, add what is missing.";
}
