import { type ReactElement, type ReactNode, useState } from "react";
import {
  changeStep,
  type DesignTask,
  isAccess,
  stepsBetween,
} from "../../../../graders/designs/index.ts";
import { ArrowDialog } from "./arrow-dialog.tsx";
import { type Layout, linkKey } from "../layout/lay-out.ts";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { gistOf, setPart, withOperation } from "../text/edit-message.ts";
import { type Ends, type Place, canWait, meaningsOf } from "../text/trace-click.ts";
import { StepPicker } from "./step-picker.tsx";
import { endsOf, isWrite, typedParts } from "../text/typed-parts.ts";
import { canFollowMiss, neededSteps } from "./step-offers.ts";
import { ARROWS, MISS } from "./step-form.tsx";
import { useDispatch } from "../state/use-ui.ts";

interface MenuProps {
  readonly task: DesignTask;
  readonly place: Place;
  readonly ends: Ends;
  readonly close: () => void;
}

/** Asks what an arrow does. The sheet stays as it is until the user has said. */
export function StepMenu({ layout }: { readonly layout: Layout }): ReactNode {
  const { board, subject, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const { place } = useTracing();
  const { menu } = ui;
  const [ends, corner] = [endsOf(board, menu), menu && layout.positions.get(menu.to)];
  if (!menu || !ends || !corner || !place || !subject) return undefined;
  const props: MenuProps = {
    task: subject.task,
    place,
    ends,
    close: dispatch.finishMenu,
  };
  const where = menu.from === menu.to ? `Inside ${menu.to}` : `${menu.from} → ${menu.to}`;
  return (
    <ArrowDialog
      title={where}
      corner={corner}
      isPending={menu.part === undefined}
      onClose={dispatch.cancelMenu}
    >
      {menu.part === undefined ? (
        <NewStep {...props} />
      ) : (
        <PartOfStep {...props} part={menu.part} />
      )}
    </ArrowDialog>
  );
}

function NewStep(props: MenuProps): ReactElement {
  const { task, place, ends, close } = props;
  const { add } = useTracing();
  const [options, setOptions] = useState({ isMiss: false, isHandOff: false, isJoined: false });
  const last = place.diagram.steps[place.count - 1];
  const isSameArrow = last && linkKey(last) === linkKey({ from: ends.from.name, to: ends.to.name });
  const joinable = isSameArrow ? typedParts(place.board, task, last) : [];
  const option = (name: keyof typeof options, label: string, meaning: string): ReactElement => (
    <label className="check">
      <input
        type="checkbox"
        aria-label={label}
        aria-description={meaning}
        checked={options[name]}
        disabled={options.isJoined && name !== "isJoined"}
        onChange={({ target }) => setOptions({ ...options, [name]: target.checked })}
      />
      <span>
        {label} <small>{meaning}</small>
      </span>
    </label>
  );
  const pick = (step: string): void => {
    add(ends, { ...options, step });
    close();
  };
  return (
    <>
      <div className="options">
        {canFollowMiss(task, place, ends) && option("isMiss", MISS.label, MISS.meaning)}
        {canWait(ends) &&
          ends.from !== ends.to &&
          option(
            "isHandOff",
            ARROWS.open,
            `${ends.from.name} goes on, and never learns if it failed.`,
          )}
        {joinable.some(({ operation }) => isWrite(operation)) &&
          option(
            "isJoined",
            `In one transaction with “${gistOf(last?.text ?? "")}”`,
            "Both are stored, or neither is.",
          )}
      </div>
      {options.isJoined ? (
        <PartOfStep {...props} part={joinable.length} />
      ) : (
        <StepPicker
          task={task}
          ends={ends}
          steps={meaningsOf(task, place, ends)}
          needed={neededSteps(task, place, ends)}
          onPick={pick}
        />
      )}
    </>
  );
}

/** Replaces a part of the selected step, or adds a write to its transaction. */
function PartOfStep({
  task,
  place: { board, diagram, count },
  ends,
  close,
  part,
}: MenuProps & { readonly part: number }): ReactNode {
  const { sheet } = useWhiteboard();
  const step = diagram.steps[count - 1];
  if (step === undefined) return undefined;
  const parts = typedParts(board, task, step);
  const isPlain = parts[0]?.operation === undefined;
  const steps = stepsBetween(ends, task).filter((it) =>
    isAccess(parts[0]?.operation) && part === parts.length
      ? isWrite(it)
      : it !== "" || parts.length === 1,
  );
  const pick = (words: string): void => {
    const text = isPlain ? withOperation(step.text, words) : setPart(step.text, part, words);
    sheet.edit((it) => changeStep(it, diagram, step, { text }));
    close();
  };
  return <StepPicker task={task} ends={ends} steps={steps} onPick={pick} />;
}
