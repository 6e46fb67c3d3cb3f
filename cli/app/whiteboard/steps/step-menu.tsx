import { type ReactElement, type ReactNode, useState } from "react";
import {
  changeStep,
  type DesignTask,
  isAccess,
  type Positions,
  stepsBetween,
} from "../../../../graders/designs/index.ts";
import { type Ends, type Place, canWait, meaningsOf, canPoll } from "../text/trace-click.ts";
import { ArrowDialog } from "./arrow-dialog.tsx";
import { linkKey } from "../layout/link.ts";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { gistOf, setPart, withOperation } from "../text/edit-message.ts";
import { PollOption } from "./poll-option.tsx";
import { StepPicker } from "./step-picker.tsx";
import { endsOf, isWrite, typedParts } from "../text/typed-parts.ts";
import { canFollowMiss, neededSteps, withoutAdvice } from "./step-offers.ts";
import { ARROWS, MISS } from "./step-form.tsx";
import { useDispatch } from "../state/use-ui.ts";

interface MenuProps {
  readonly task: DesignTask;
  readonly place: Place;
  readonly ends: Ends;
  readonly close: () => void;
}

/** Asks what an arrow does. The sheet stays as it is until the user has said. */
export function StepMenu({ positions }: { readonly positions: Positions }): ReactNode {
  const { board, subject, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const { place } = useTracing();
  const { menu } = ui;
  const [ends, corner] = [endsOf(board, menu), menu && positions.get(menu.to)];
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
  const { ui } = useWhiteboard();
  const needed = neededSteps(task, place, ends);
  const [options, setOptions] = useState({ isMiss: false, isHandOff: false, isJoined: false });
  const [everySeconds, setEverySeconds] = useState<number>();
  const steps = meaningsOf(task, place, ends);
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
  const pick = (step: string, interval = everySeconds): void => {
    add(ends, { ...options, step, everySeconds: step === "hold" ? undefined : interval });
    close();
  };
  // A poll of a server is a plain call. A poll of a CDN or a store must still say what it reads.
  const poll = (interval: number | undefined): void =>
    steps.includes("hold") ? pick("", interval) : setEverySeconds(interval);
  return (
    <>
      <div className="options">
        {canFollowMiss(task, place, ends) && option("isMiss", MISS.label, MISS.meaning)}
        {canWait(ends) &&
          ends.from !== ends.to &&
          option(
            "isHandOff",
            ARROWS.open,
            "The caller carries on at once, and never learns whether the call failed.",
          )}
        {joinable.some(({ operation }) => isWrite(operation)) &&
          option(
            "isJoined",
            `In one transaction with “${gistOf(last?.text ?? "")}”`,
            "Either both writes are stored, or neither is.",
          )}
      </div>
      {canPoll(task, place, ends) && (
        <PollOption isChosen={everySeconds !== undefined} onChoose={poll} />
      )}
      {options.isJoined ? (
        <PartOfStep {...props} part={joinable.length} />
      ) : (
        <StepPicker
          task={task}
          ends={ends}
          steps={steps}
          needed={ui.isRunLocked ? withoutAdvice(needed) : needed}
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
