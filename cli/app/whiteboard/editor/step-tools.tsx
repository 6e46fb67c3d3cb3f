import type { ReactElement } from "react";
import {
  type AppliedLine,
  canSwap,
  joinPrevious,
  lineOf,
  removeTraced,
  splitPart,
  type StepPlace,
  swapSteps,
} from "../../../../graders/designs/index.ts";
import { IconButton } from "../../controls/icon.tsx";
import { useEditor } from "./use-editor.ts";

interface Props {
  readonly place: StepPlace;
  readonly onApply: (applied: AppliedLine) => void;
}

const TRANSACTIONAL = new Set(["write", "delete", "send", "call"]);

/** The buttons that join a step to the previous one, add a step after it, move it and delete it. */
export function StepTools({ place, onApply }: Props): ReactElement {
  const { edit, show } = useEditor();
  const { diagram, dialect, at: step } = place;
  const index = diagram.steps.indexOf(step);
  const mover = (goal: number): (() => void) | undefined => {
    const upper = Math.min(index, goal);
    if (!canSwap(diagram, upper, dialect)) return undefined;
    return () => {
      edit((text) => swapSteps(text, diagram, upper, dialect));
      show({ kind: "step", index: goal });
    };
  };
  const remove = (): void => {
    edit((text) => removeTraced(text, diagram, step, dialect));
    show({ kind: "request" });
  };
  const { parts } = lineOf(place);
  const isJoined = parts.length > 1;
  const canJoin =
    diagram.steps[index - 1]?.from === step.from &&
    TRANSACTIONAL.has(parts[0]?.verb ?? "") &&
    parts[0]?.attributes.get("commit") !== "together";
  return (
    <>
      {isJoined && (
        <button
          type="button"
          onClick={() => onApply(splitPart({ ...place, part: parts.length - 1 }))}
        >
          Split the transaction
        </button>
      )}
      {canJoin && !isJoined && (
        <button
          type="button"
          title="Join the previous step in a transaction"
          onClick={() => onApply(joinPrevious(place))}
        >
          Join in a transaction
        </button>
      )}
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
