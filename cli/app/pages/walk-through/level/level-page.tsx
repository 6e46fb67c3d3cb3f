import { ReactFlowProvider } from "@xyflow/react";
import { type ReactElement, useEffect, useEffectEvent, useMemo, useRef } from "react";
import { judgeLevel, parseWorksheet } from "../../../../../graders/designs/index.ts";
import { sheetSubject } from "../../../../../graders/worksheets/index.ts";
import { levelPath } from "../../../../ui/walk-through/level-path.ts";
import { SaveProblems } from "../../../controls/save-status.tsx";
import { useSyncedFile } from "../../../data/use-synced-file.ts";
import { useShortcuts } from "../../../whiteboard/actions/use-shortcuts.ts";
import { type KeptView, KeptViewContext } from "../../../whiteboard/canvas/kept-view.ts";
import { EditorFrame } from "../../../whiteboard/editor/editor-frame.tsx";
import { SayItSlot } from "../../../whiteboard/frame/say-it-slot.tsx";
import { RequestSteps } from "../../../whiteboard/review/request-steps.tsx";
import { PageContext } from "../../../whiteboard/state/page.ts";
import { INITIAL_UI } from "../../../whiteboard/state/ui-state.ts";
import type { Sheet } from "../../../whiteboard/state/use-sheet.ts";
import { DispatchContext, useUi } from "../../../whiteboard/state/use-ui.ts";
import { WhiteboardContext } from "../../../whiteboard/state/whiteboard.ts";
import { useWhiteboardState } from "../../../whiteboard/state/use-whiteboard-state.ts";
import { UnusableSheet, whyUnusable } from "../../sheet-file/unusable-sheet.tsx";
import { useFileSheet } from "../../sheet-file/use-file-sheet.ts";
import type { LevelProps } from "../answer-props.ts";
import { PageTurn } from "../page-turn.tsx";
import { LevelBar } from "./level-bar.tsx";
import { LevelCard } from "./level-card.tsx";
import { useLevelEvidence } from "./use-level-evidence.ts";
import { useLevelSteps } from "./use-level-steps.ts";

/** A stage that the learner fixes on an editable board. The board shows only the findings that belong to this stage. */
export function LevelPage(props: Omit<LevelProps, "verdict">): ReactElement {
  const { answer, stage, level } = props;
  const file = useSyncedFile(levelPath(answer.slug, stage.id), level.sheet);
  const sheet = useFileSheet(file);
  const why = whyUnusable(sheet.text, answer.slug);
  if (why !== undefined)
    return (
      <UnusableSheet file={file} why={why} startOver={() => void file.startOver(level.sheet)} />
    );
  return (
    <>
      <JudgedLevel {...props} sheet={sheet} />
      <SaveProblems file={file} />
    </>
  );
}

function JudgedLevel({
  sheet,
  ...props
}: Omit<LevelProps, "verdict"> & { sheet: Sheet }): ReactElement {
  const { level } = props;
  const { page } = props.answer;
  const [ui, dispatch] = useUi(sheet, INITIAL_UI);
  // `view: "sheet"` makes the grade skip the incidents. `judgeLevel` runs them itself if the level needs them.
  const graded = useWhiteboardState(page, sheet, { ...ui, view: "sheet" });
  const { run } = graded;
  // Uses the level's own assumptions, because a text editor can change those in the file.
  const subject = useMemo(
    () => sheetSubject(page.system, parseWorksheet(level.sheet)),
    [page, level],
  );
  const verdict = useMemo(
    () => subject && judgeLevel(subject, level, graded.sheet.text),
    [subject, level, graded.sheet.text],
  );
  const ownRun = useMemo(
    () =>
      run &&
      verdict && {
        ...run,
        report: { ...run.report, design: verdict.whole.verdict },
        findings: verdict.findings,
        calculation: verdict.calculation,
      },
    [run, verdict],
  );
  const whiteboard = { ...graded, ui, run: ownRun, questions: [] };
  const keptView = useRef<KeptView>(undefined);
  useShortcuts(whiteboard, dispatch, []);
  return (
    <PageContext value={page}>
      <DispatchContext value={dispatch}>
        <WhiteboardContext value={whiteboard}>
          <KeptViewContext value={keptView}>
            <ReactFlowProvider>
              {verdict && <LevelBoard {...props} verdict={verdict} />}
            </ReactFlowProvider>
          </KeptViewContext>
        </WhiteboardContext>
      </DispatchContext>
    </PageContext>
  );
}

function LevelBoard(props: LevelProps): ReactElement {
  const { answer, learner, entry, stage, verdict } = props;
  const evidence = useLevelEvidence(stage, verdict);
  const steps = useLevelSteps(props, evidence.blocked?.line);
  const recordSolution = useEffectEvent(() => {
    if (learner.stages.get(stage.id)?.solved === undefined)
      learner.record({ kind: "solved", stage: stage.id, wasHelped: learner.helped.has(stage.id) });
  });
  useEffect(() => {
    if (verdict.isSolved) recordSolution();
  }, [verdict.isSolved]);
  const footer = (
    <>
      <PageTurn answer={answer} current={entry.id} isSkipping={!verdict.isSolved} />
      {verdict.isSolved && (
        <small className="soft">The walk-through goes on from our design.</small>
      )}
    </>
  );
  const tray = (
    <>
      <RequestSteps steps={steps} isBrief={false} />
      <div className="level-evidence" tabIndex={0}>
        {evidence.tray}
      </div>
    </>
  );
  return (
    <div className="whiteboard editor level-page" data-stage="review">
      <div className="stage">
        <LevelBar {...props} />
        <EditorFrame
          label="Stage"
          column={<LevelCard {...props} steps={steps} />}
          footer={footer}
          trayLabel="Steps and evidence"
          tray={tray}
          canvas={evidence.canvas}
          request={steps.diagram?.id}
          marks={steps.marks}
        />
        <SayItSlot />
      </div>
    </div>
  );
}
