import { type ReactElement, useEffect, useEffectEvent, useState } from "react";
import { Link } from "wouter";
import type { Fix } from "../../../../graders/designs/index.ts";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { Banner } from "../../../ui/parts/banner.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { AnswerHeader } from "./answer-header.tsx";
import type { ChapterProps, TextProps } from "./answer-props.ts";
import { BoxGuide } from "./box-guide.tsx";
import { ChapterBoard } from "./chapter-board.tsx";
import { ENDING, START } from "./contents.ts";
import { EndingText } from "./ending-text.tsx";
import { PageHeading } from "./page-heading.tsx";
import { PageTurn } from "./page-turn.tsx";
import { stageState } from "./stage-state.ts";
import { StageText } from "./stage-text.tsx";
import { TaskBrief } from "./task-brief.tsx";

/** The same width as in walk-through.css. */
const ONE_COLUMN = "(width < 60rem)";

/** A chapter's text beside its board. In one column, the text has a board wherever it needs one. */
export function ChapterPage(props: ChapterProps): ReactElement {
  const { answer, learner, walkThrough, entry } = props;
  const { id, stage } = entry;
  const [isOneColumn, setOneColumn] = useState(() => matchMedia(ONE_COLUMN).matches);
  useWindowEvent("resize", () => setOneColumn(matchMedia(ONE_COLUMN).matches));
  useSavedPlace(props);
  const boardOf = (fix?: Fix): ReactElement => <ChapterBoard {...props} fix={fix} />;
  const text: TextProps = { ...props, isOneColumn, boardOf: (fix) => isOneColumn && boardOf(fix) };
  return (
    <div className="walk">
      <AnswerHeader answer={answer} learner={learner} current={id} />
      <div className="walk-spread">
        <article key={id} className="walk-text">
          {learner.warnings.map((it) => (
            <Banner key={it} tone="warn" role="alert">
              <p>{it}</p>
            </Banner>
          ))}
          <PageHeading
            system={answer.page.system.title}
            caption={stage ? `Stage ${id} of ${walkThrough.stages.length}` : "Walk-through"}
            title={id === START ? walkThrough.title : entry.title}
          />
          {id === START && <StartText {...text} />}
          {stage && <StageText {...text} stage={stage} />}
          {id === ENDING && <EndingText {...text} />}
        </article>
        {!isOneColumn && boardOf(stage && stageState(stage, learner).fix)}
      </div>
    </div>
  );
}

function StartText(props: TextProps): ReactElement {
  const { answer, walkThrough, boardOf } = props;
  const { introduction, start, stages } = walkThrough;
  return (
    <>
      <TaskBrief {...props} />
      <Markdown document={introduction} />
      <h2>{start.title}</h2>
      <Markdown document={start.text} />
      {boardOf()}
      <Card tone="strong" className="walk-aside">
        <p>
          <b>Reading the board.</b> “2 shards × 3” means that a store's data is split into two
          parts, and each part is kept on three machines. Loads are those of the busiest time, the
          peak. A request's time includes the trip over the internet.
        </p>
        <p>
          In each of the {stages.length} stages that follow, you predict what breaks, watch it
          break, and try the fixes. kata computes every design, so you can break each one yourself,
          or <Link href={ADDRESS.answerCopy(answer.slug, START)}>open it as your own</Link>.
        </p>
      </Card>
      <BoxGuide {...props} />
      <PageTurn answer={answer} current={START} />
    </>
  );
}

/** Records each arrival at a stage or the ending, so that the walk-through resumes there. */
function useSavedPlace({ learner, walkThrough, entry }: ChapterProps): void {
  const { isReading, lastOpened } = learner;
  const save = useEffectEvent(() => {
    const stage = entry.stage?.id ?? null;
    if (entry.id === START || (lastOpened?.stage === stage && lastOpened.isRevealed === isReading))
      return;
    const stageCount = walkThrough.stages.length;
    learner.record({ kind: "opened", stage, isRevealed: isReading, stageCount });
  });
  useEffect(() => save(), [entry.id, isReading]);
}
