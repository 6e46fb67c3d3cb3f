import { type ReactElement, useMemo, useState } from "react";
import { Link } from "wouter";
import {
  computedFindings,
  diagramAt,
  type Fix,
  type Place,
  readBoard,
} from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { billText } from "../../../ui/walk-through/outcome-words.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { BoardViewer } from "../../whiteboard/viewer/board-viewer.tsx";
import type { ViewerMarks } from "../../whiteboard/viewer/viewer-props.ts";
import type { ChapterProps } from "./answer-props.ts";
import { answerMarks, changeMarks, markedFindings, pointedMarks } from "./board-marks.ts";
import { frameOf } from "./contents.ts";
import { askedDiagram, culpritsOf, pickPlace, stageState } from "./stage-state.ts";

/** The live board of a chapter, or of one of its fixes. While a question is open, the learner answers on it. */
export function ChapterBoard(
  props: ChapterProps & { readonly fix?: Fix | undefined },
): ReactElement {
  const { answer, learner, walkThrough, entry, fix } = props;
  const { stage } = entry;
  const { design } = fix ?? entry.chapter;
  const frame = useMemo(() => frameOf(walkThrough), [walkThrough]);
  const {
    isAsking = false,
    pick,
    pointed: clicked,
    fix: onBoard,
  } = stage ? stageState(stage, learner) : {};
  const pointed = !isAsking && fix === onBoard ? clicked : undefined;

  // The learner's choice of a request lasts until the board moves on.
  const moment = [entry.id, fix?.id, isAsking, pointed].join();
  const [chosen, choose] = useState<{ moment: string; id: string | undefined }>();
  if (chosen !== undefined && chosen.moment !== moment) choose(undefined);
  const first = stage && !fix ? askedDiagram(stage) : design.diagram;
  const usual = pointed === undefined ? first : diagramOf(design.sheet, pointed);
  const shown = chosen?.moment === moment ? chosen.id : usual;
  const onShow = (id: string | undefined): void => choose({ moment, id });

  const kind = stage?.culprit.kind;
  const isPicking = isAsking && stage?.askedFor === undefined;
  const canPick = isPicking && (shown === first || (kind === "box" && shown === undefined));
  const onPick = (picked: Place): void => stage && pickPlace(stage, learner, picked);
  const marks = (): ViewerMarks => {
    if (pointed !== undefined) return pointedMarks(pointed);
    if (stage && !fix) return isAsking ? {} : answerMarks(stage, pick);
    const before = stage?.design ?? entry.before;
    return before ? changeMarks(answer.page.system, before, design) : {};
  };
  const failure = isAsking ? undefined : design.timeline?.harm?.replaceAll("`", "");
  // Green gauges and latencies would contradict a failure that only the script computes.
  const isScripted = computedFindings(design).length === 0;
  return (
    <section className="walk-board" aria-label={fix ? "Board with the fix" : "Board"}>
      {isPicking ? (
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
          {!isAsking && (
            <>
              <span className="soft">{billText({ design })}</span>
              {(fix ?? !stage?.level) && (
                <Link href={ADDRESS.answerCopy(answer.slug, entry.id, fix?.id)}>
                  Open as my own
                </Link>
              )}
            </>
          )}
        </div>
      )}
      <BoardViewer
        page={answer.page}
        text={design.sheet}
        frame={frame}
        shown={shown}
        onShow={onShow}
        showsLoad={!isAsking && !(failure && isScripted)}
        failure={failure}
        findings={markedFindings(design, first, stage && !fix ? culpritsOf(stage)[0] : undefined)}
        scenario={design.scenario}
        pick={canPick && kind ? { kind, onPick } : undefined}
        marks={marks()}
        label={fix?.title ?? entry.title}
      />
    </section>
  );
}

/** Undefined for a box, which is shown within the whole design. */
function diagramOf(sheet: string, place: Place): string | undefined {
  return typeof place === "number" ? diagramAt(readBoard(sheet), place)?.id : undefined;
}

const PROMPTS = {
  box: "Your turn: pick a box on this board.",
  step: "Your turn: pick a step, on the board or in the list below it.",
} as const;
