import { type ReactElement, useMemo, useState } from "react";
import { Link } from "wouter";
import type { Fix } from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { billText } from "../../../ui/walk-through/outcome-words.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { BoardViewer } from "../../whiteboard/viewer/board-viewer.tsx";
import type { ViewerMarks } from "../../whiteboard/viewer/viewer-props.ts";
import type { ChapterProps } from "./answer-props.ts";
import { answerMarks, changeMarks, markedFindings } from "./board-marks.ts";
import { frameOf } from "./contents.ts";
import { askedDiagram, culpritsOf, predict, stageState } from "./stage-state.ts";

/** The live board of a chapter, or of one of its fixes. While a question is open, the learner answers on it. */
export function ChapterBoard(
  props: ChapterProps & { readonly fix?: Fix | undefined },
): ReactElement {
  const { answer, learner, walkThrough, entry, fix } = props;
  const { stage } = entry;
  const { design } = fix ?? entry.chapter;
  const frame = useMemo(() => frameOf(walkThrough), [walkThrough]);
  const { isAsking = false, pick } = stage ? stageState(stage, learner) : {};

  // The learner's choice of a request lasts until the board moves on.
  const moment = [entry.id, fix?.id, isAsking].join();
  const [chosen, choose] = useState<{ moment: string; id: string | undefined }>();
  if (chosen !== undefined && chosen.moment !== moment) choose(undefined);
  const first = stage && !fix ? askedDiagram(stage) : design.diagram;
  const shown = chosen?.moment === moment ? chosen.id : first;
  const onShow = (id: string | undefined): void => choose({ moment, id });

  const kind = stage?.culprit.kind;
  const canPick = isAsking && (shown === first || (kind === "box" && shown === undefined));
  const onPick = (picked: string | number): void => stage && predict(stage, learner, picked);
  const marks = (): ViewerMarks => {
    if (stage && !fix) return isAsking ? {} : answerMarks(stage, pick);
    const [task, before] = [answer.page.system.design, stage?.design ?? entry.before];
    return task && before ? changeMarks(task, before, design) : {};
  };
  return (
    <section className="walk-board" aria-label={fix ? "Board with the fix" : "Board"}>
      {isAsking ? (
        <div className="walk-board-title asking">
          <strong>
            {canPick ? PROMPTS[kind ?? "box"] : "The question is about another request."}
          </strong>
          {!canPick && (
            <Button size="small" onClick={() => onShow(first)}>
              Go back to answer
            </Button>
          )}
        </div>
      ) : (
        <div className="walk-board-title">
          <strong>
            {fix ? `With the fix: ${fix.title}` : stage ? "Before any fix" : entry.title}
          </strong>
          <span className="soft">{billText({ design })}</span>
          <Link href={ADDRESS.answerCopy(answer.slug, entry.id, fix?.id)}>Open as my own</Link>
        </div>
      )}
      <BoardViewer
        page={answer.page}
        text={design.sheet}
        frame={frame}
        shown={shown}
        onShow={onShow}
        showsLoad={!isAsking}
        findings={markedFindings(design, first, stage && !fix ? culpritsOf(stage)[0] : undefined)}
        scenario={design.scenario}
        pick={canPick && kind ? { kind, onPick } : undefined}
        marks={marks()}
        label={fix?.title ?? entry.title}
      />
    </section>
  );
}

const PROMPTS = {
  box: "Your turn: pick a box on this board.",
  step: "Your turn: pick a step, on the board or in the list below it.",
} as const;
