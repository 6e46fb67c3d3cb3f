import type { ReactElement } from "react";
import {
  canSwap,
  type Diagram,
  removeTraced,
  type Step,
  swapSteps,
  diagramNow,
} from "../../../../graders/designs/index.ts";
import { IconButton } from "../../controls/icon.tsx";
import { keepingPlaces } from "../layout/keep-places.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { StepDetails } from "./step-details.tsx";
import {
  BranchField,
  CallerField,
  ProviderField,
  TimerField,
  type StepProps,
} from "./step-fields.tsx";
import { switchesOf } from "./step-switches.ts";
import { TraceCard } from "./trace-card.tsx";

/** The card that edits the selected step. */
export function StepMenu(props: StepProps): ReactElement {
  const { task, diagram, step } = props;
  const { sheet } = useWhiteboard();
  const dispatch = useDispatch();
  const dialect = dialectOf(task);
  const index = diagram.steps.indexOf(step);
  const { from, to } = step;

  const flip = (changed: string): void => {
    sheet.edit(keepingPlaces(() => changed));
    // Reselect the step: the change may add or remove a reply before it, which shifts its index.
    const calls = ({ steps }: Diagram): Step[] => steps.filter(({ isReply }) => !isReply);
    const now = diagramNow(changed, diagram);
    const same = calls(now)[calls(diagram).indexOf(step)];
    dispatch.selectStep(same && now.steps.indexOf(same));
  };
  const mover = (goal: number): (() => void) | undefined => {
    const upper = Math.min(index, goal);
    if (!canSwap(diagram, upper, dialect)) return undefined;
    return () => {
      sheet.edit(keepingPlaces((text) => swapSteps(text, diagram, upper, dialect)));
      dispatch.selectStep(goal);
    };
  };
  const remove = (): void => {
    sheet.edit(keepingPlaces((text) => removeTraced(text, diagram, step, dialect)));
    dispatch.selectStep(undefined);
  };
  return (
    <TraceCard
      at={from === to || step.isReply ? { box: from } : { from, to }}
      title={<span translate="no">{from === to ? from : `${from} → ${to}`}</span>}
      onClose={() => dispatch.selectStep(undefined)}
    >
      {!step.isReply && <CallerField {...props} />}
      {switchesOf(sheet.text, diagram, step, dialect).map(({ label, isOn, flip: flipped }) => (
        <label key={label} className="trace-switch">
          <input type="checkbox" checked={isOn} onChange={() => flip(flipped())} />
          {label}
        </label>
      ))}
      {!step.isReply && (
        <>
          <BranchField {...props} />
          <TimerField {...props} />
          <ProviderField {...props} />
        </>
      )}
      <StepDetails key={index} {...props} />
      <footer className="trace-line">
        <IconButton icon="up" label="Move earlier" onClick={mover(index - 1)} />
        <IconButton icon="down" label="Move later" onClick={mover(index + 1)} />
        <IconButton icon="trash" label="Delete this step" onClick={remove} />
      </footer>
    </TraceCard>
  );
}
