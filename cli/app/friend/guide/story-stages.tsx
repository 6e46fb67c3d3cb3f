import { type ReactElement, useState } from "react";
import type { Story, StoryStage } from "../../../ui/guide/guide-data.ts";
import { termsIn } from "../../../ui/guide/plain-terms.ts";
import { OUTCOME_LABELS } from "../../../ui/walk-through/outcome-words.ts";
import { GuideBoard } from "./guide-board.tsx";
import { useGuide } from "./guide-context.ts";
import { Prose } from "./prose.tsx";
import { TermList } from "./term-list.tsx";

interface Props {
  readonly story: Story;
  readonly hasBoards?: boolean;
}

/** Our walk-through: each problem of a simple design, and how we fix it. */
export function StoryStages({ story, hasBoards = false }: Props): ReactElement {
  return (
    <div className="guide-folds">
      <details>
        <summary>
          <strong>The simplest design</strong>
        </summary>
        <Prose text={story.introduction} />
        <Prose text={story.start} />
        <TermList terms={termsIn(`${story.introduction} ${story.start}`)} />
      </details>
      {story.stages.map((stage) => (
        <StageFold key={stage.title} stage={stage} hasBoard={hasBoards} />
      ))}
    </div>
  );
}

function StageFold({
  stage: { title, text, explanation, fixes, sheet, diagram },
  hasBoard,
}: {
  readonly stage: StoryStage;
  readonly hasBoard: boolean;
}): ReactElement {
  const { page } = useGuide();
  const [isOpen, setOpen] = useState(false);
  const prose = [title, text, explanation, ...fixes.flatMap((fix) => [fix.title, fix.text])];
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <strong>{title}</strong> <span className="soft">Our fix: {fixes[0]?.title}</span>
      </summary>
      <Prose text={text} />
      <Prose text={explanation} />
      {fixes.map((fix) => (
        <div key={fix.title}>
          <h4>
            {fix.title}{" "}
            <span className="pill" data-tone={fix.outcome === "fails" ? "bad" : "good"}>
              {OUTCOME_LABELS[fix.outcome]}
            </span>
          </h4>
          <Prose text={fix.text} />
        </div>
      ))}
      {isOpen && <TermList terms={termsIn(prose.join(" "))} />}
      {hasBoard && isOpen && (
        <GuideBoard page={page} sheet={sheet} first={diagram} label={`After: ${title}`} isSketch />
      )}
    </details>
  );
}
