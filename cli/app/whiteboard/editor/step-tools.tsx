import type { ReactElement, ReactNode } from "react";
import { findBox } from "../../../../graders/designs/index.ts";
import {
  type AppliedLine,
  canJoinPrevious,
  canJoinScript,
  canSwap,
  isAtomicScript,
  isExecuted,
  joinPrevious,
  joinScript,
  lineOf,
  removeTraced,
  splitPart,
  splitScript,
  type StepPlace,
  swapSteps,
} from "../../../../graders/editor/index.ts";
import { Icon, IconButton } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { useEditor } from "./use-editor.ts";

interface Props {
  readonly place: StepPlace;
  readonly onApply: (applied: AppliedLine) => void;
}

/** The buttons that add a step after this one, move it and delete it. */
export function StepTools({ place }: Pick<Props, "place">): ReactElement {
  const { edit, show } = useEditor();
  const { diagram, at: step } = place;
  const index = diagram.steps.indexOf(step);
  const mover = (goal: number): (() => void) | undefined => {
    const upper = Math.min(index, goal);
    if (!canSwap(diagram, upper)) return undefined;
    return () => {
      edit((text) => swapSteps(text, diagram, upper));
      show({ kind: "step", index: goal });
    };
  };
  const remove = (): void => {
    edit((text) => removeTraced(text, diagram, step));
    show({ kind: "request" });
  };
  return (
    <>
      <IconButton
        icon="plus"
        label="Add a step after this one"
        onClick={() => show({ kind: "new", count: index + 1 })}
      />
      <IconButton icon="up" label="Move earlier" onClick={mover(index - 1)} />
      <IconButton icon="down" label="Move later" onClick={mover(index + 1)} />
      <IconButton icon="trash" label="Delete this step" onClick={remove} />
    </>
  );
}

/** Joins a step to the previous one in a transaction or, on a cache, in an atomic script. Or splits them again. */
export function TransactionButton({ place, onApply }: Props): ReactNode {
  const { edit } = useEditor();
  const { board } = useWhiteboard();
  const { diagram, at: step } = place;
  const { parts } = lineOf(place);
  if (step.frames.some(isAtomicScript))
    return (
      <button type="button" onClick={() => edit((text) => splitScript(text, step))}>
        Split the atomic script
      </button>
    );
  if (
    isExecuted(place) &&
    findBox(board, step.to)?.kind === "cache" &&
    canJoinScript(diagram, step)
  )
    return (
      <button type="button" onClick={() => edit((text) => joinScript(text, diagram, step))}>
        <Icon name="up" /> One atomic script with the previous step
      </button>
    );
  if (parts.length > 1)
    return (
      <button
        type="button"
        onClick={() => onApply(splitPart({ ...place, part: parts.length - 1 }))}
      >
        Split the transaction
      </button>
    );
  return (
    canJoinPrevious(place) && (
      <button type="button" onClick={() => onApply(joinPrevious(place))}>
        <Icon name="up" /> One transaction with the previous step
      </button>
    )
  );
}
