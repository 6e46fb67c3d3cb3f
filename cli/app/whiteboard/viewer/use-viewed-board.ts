import { useEffectEvent, useLayoutEffect, useMemo } from "react";
import { readBoard } from "../../../../graders/designs/index.ts";
import { INITIAL_UI } from "../state/ui-state.ts";
import type { Sheet } from "../state/use-sheet.ts";
import { type Dispatch, useUi } from "../state/use-ui.ts";
import { type Whiteboard, useWhiteboardState } from "../state/whiteboard.ts";
import type { ViewerProps } from "./viewer-props.ts";

/** The state of a whiteboard that cannot be edited, without what the learner is not to see yet. */
export function useViewedBoard(props: Omit<ViewerProps, "onShow">): [Whiteboard, Dispatch] {
  const { page, text, shown, showsLoad = true, findings, scenario = {} } = props;
  const sheet = useMemo(() => fixedSheet(text), [text]);
  const [ui, dispatch] = useUi(sheet, { ...INITIAL_UI, scenario });
  const restart = useEffectEvent(() => {
    dispatch.deselectBox();
    dispatch.resetScenario();
    dispatch.changeScenario(scenario);
  });
  const scenarioKey = JSON.stringify(scenario);
  useLayoutEffect(() => restart(), [text, scenarioKey]);

  const whiteboard = useWhiteboardState(page, sheet, showsLoad ? ui : INITIAL_UI);
  const run = showsLoad ? whiteboard.run : undefined;
  return [
    {
      ...whiteboard,
      diagram: whiteboard.board.diagrams.find(({ id, steps }) => id === shown && steps.length > 0),
      questions: [],
      run: run && {
        ...run,
        findings: findings ?? run.findings.filter((it) => it.isQuestion !== true),
      },
      outcome: showsLoad ? whiteboard.outcome : undefined,
    },
    dispatch,
  ];
}

/** A read-only `Sheet`. Boxes cannot be renamed, so their names serve as IDs. */
function fixedSheet(text: string): Sheet {
  const boxIds = new Map(readBoard(text).boxes.map(({ name }) => [name, name]));
  return {
    text,
    boxIds,
    latestBoxIds: () => boxIds,
    edit() {},
    open() {},
    undo: undefined,
    redo: undefined,
    openCount: 0,
  };
}
