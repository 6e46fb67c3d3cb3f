import { type ReactElement, useState } from "react";
import { Button } from "../../../../ui/parts/button.tsx";
import { keptFix } from "../../../../ui/walk-through/outcome-words.ts";
import { Icon } from "../../../controls/icon.tsx";
import { takeFocus } from "../../../controls/take-focus.ts";
import { withCode } from "../../../whiteboard/findings/findings.tsx";
import { keepingPlaces } from "../../../whiteboard/layout/keep-places.ts";
import { useDispatch } from "../../../whiteboard/state/use-ui.ts";
import { useWhiteboard } from "../../../whiteboard/state/whiteboard.ts";
import type { LevelProps } from "../answer-props.ts";
import { showFixes } from "../stage-state.ts";
import { ExactEdits } from "./exact-edits.tsx";

/** A level's hints, and the button that shows its listed fixes. */
export function LevelHelp({
  learner,
  stage,
  level,
  verdict: { isSolved },
}: LevelProps): ReactElement {
  const { sheet } = useWhiteboard();
  const dispatch = useDispatch();
  const [hintCount, setHintCount] = useState(0);
  const kept = keptFix(stage);
  const showHint = (): void => {
    if (!learner.helped.has(stage.id)) learner.record({ kind: "helped", stage: stage.id });
    setHintCount(hintCount + 1);
  };
  return (
    <>
      {!isSolved && (
        <>
          {level.hints.slice(0, hintCount).map((hint) => (
            <blockquote key={hint} ref={takeFocus} tabIndex={-1}>
              <small>Hint</small> {withCode(hint)}
            </blockquote>
          ))}
          {kept && hintCount > level.hints.length && (
            <ExactEdits
              before={stage.design}
              after={kept.design}
              onApply={() => {
                sheet.edit(keepingPlaces(() => level.solvedSheet));
                dispatch.closeEditor();
              }}
            />
          )}
        </>
      )}
      <div className="review-actions">
        {!isSolved && hintCount <= level.hints.length && (
          <Button onClick={showHint}>
            <Icon name="hint" />{" "}
            {hintCount === level.hints.length
              ? "Show the exact edits"
              : hintCount === 0
                ? "Hint"
                : "Another hint"}
          </Button>
        )}
        <Button onClick={() => showFixes(stage, learner)}>
          Show me <span className="soft">{stage.fixes.length} fixes</span>
        </Button>
      </div>
    </>
  );
}
