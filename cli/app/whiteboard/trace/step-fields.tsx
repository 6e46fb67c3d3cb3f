import type { ReactElement, ReactNode } from "react";
import {
  branchOf,
  callersOf,
  canSet,
  changeStep,
  type Diagram,
  findBox,
  parseMessage,
  repeatOf,
  setBranch,
  setCaller,
  setRepeat,
  setTimer,
  type Step,
  stepsBetween,
  type DesignTask,
  diagramNow,
} from "../../../../graders/designs/index.ts";
import { TextInput } from "../../controls/text-field.tsx";
import { keepingPlaces } from "../layout/keep-places.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { setPart } from "../text/edit-message.ts";
import { endsOf } from "../text/typed-parts.ts";
import { Chips } from "./chips.tsx";
import { callerKey } from "./listed-steps.ts";

/** The step whose menu is open. */
export interface StepProps {
  readonly task: DesignTask;
  readonly diagram: Diagram;
  readonly step: Step;
}

/** The menu text for each label of a Mermaid `opt` block. */
const BRANCHES: Readonly<Record<string, string>> = {
  "": "always",
  "[] sometimes": "sometimes",
  rarely: "rarely",
  failure: "after a failure",
  timeout: "after a timeout",
};

export function CallerField({ task, diagram, step }: StepProps): ReactNode {
  const { sheet, board } = useWhiteboard();
  const dispatch = useDispatch();
  const callers = callersOf(board, diagram, step);
  const pick = (name: string): void => {
    const caller = findBox(board, name);
    if (caller === undefined) return;
    const changed = setCaller(sheet.text, diagram, step, caller, dialectOf(task));
    sheet.edit(keepingPlaces(() => changed));
    dispatch.chooseCaller(callerKey(diagram, { from: name, to: step.to }, step.text));
    // Reselect the step: a new caller adds or removes earlier steps, which shifts its index.
    const alike = ({ steps }: Diagram): Step[] => steps.filter(({ to }) => to === step.to);
    const now = diagramNow(changed, diagram);
    const same = alike(now)[alike(diagram).indexOf(step)];
    dispatch.selectStep(same && now.steps.indexOf(same));
  };
  // Do not offer a gateway or a load balancer as the caller of a store.
  const isForStore = findBox(board, step.to)?.capacity.role === "store";
  const names = callers
    .filter(
      (it) =>
        !isForStore || it.name === step.from || it.capacity.role !== "proxy" || it.kind === "cdn",
    )
    .map(({ name }) => name);
  return names.length > 1 && <Chips label="Caller" names={names} value={step.from} onPick={pick} />;
}

export function BranchField({ task, diagram, step }: StepProps): ReactNode {
  const { sheet } = useWhiteboard();
  const dialect = dialectOf(task);
  const value = branchOf(step, dialect)?.label ?? "";
  return (
    canSet(diagram, step, "branch", dialect) && (
      <SelectField
        label="Runs"
        value={value}
        options={value in BRANCHES ? BRANCHES : { ...BRANCHES, [value]: value.replace("[]", "") }}
        onPick={(label) =>
          sheet.edit((text) => setBranch(text, diagram, step, label || undefined, dialect))
        }
      />
    )
  );
}

/** Edits a step's interval. On the first step it repeats the whole request or job; on others it batches the step. */
export function TimerField({ task, diagram, step }: StepProps): ReactNode {
  const { sheet, board } = useWhiteboard();
  const dialect = dialectOf(task);
  const index = diagram.steps.indexOf(step);
  const [first] = diagram.steps;
  const timer = step.frames.findLast((frame) => dialect.secondsIn([frame]) !== undefined);
  const isWhole = index === 0 || (timer !== undefined && timer.line === first?.frames[0]?.line);
  const isPoll = findBox(board, first?.from)?.kind === "client";
  const seconds = isWhole ? repeatOf(diagram, dialect) : dialect.secondsIn(step.frames);
  const write = (typed: string): void => {
    const period = Number(typed.replace(/\D/g, "").slice(0, 7)) || undefined;
    sheet.edit(
      (text) =>
        isWhole
          ? setRepeat(text, diagram, period, dialect)
          : setTimer(text, diagram, step, period, dialect),
      `timer ${diagram.id} ${index}`,
    );
  };
  return (
    (isWhole || canSet(diagram, step, "timer", dialect)) && (
      <label className="trace-field">
        <span>{!isWhole ? "Batch every" : isPoll ? "Poll every" : "Repeat every"}</span>
        <TextInput inputMode="numeric" size={6} value={String(seconds ?? "")} onText={write} />
        seconds
      </label>
    )
  );
}

export function ProviderField({ task, diagram, step }: StepProps): ReactNode {
  const { sheet, board } = useWhiteboard();
  const ends = endsOf(board, step);
  if (ends?.to.kind !== "external") return undefined;
  const dialect = dialectOf(task);
  const value = parseMessage(step.text).parts[0]?.words ?? "";
  const calls = stepsBetween(ends, task).filter((call) => call && dialect.canSay(call, ends.to));
  const options = calls.map((call) => [call, call.slice("call ".length) || "the main one"]);
  return (
    calls.length > 1 && (
      <SelectField
        label="Provider"
        value={value}
        options={{ ...(!calls.includes(value) && { [value]: "" }), ...Object.fromEntries(options) }}
        onPick={(call) =>
          sheet.edit((text) =>
            changeStep(text, diagram, step, { text: setPart(step.text, 0, call) }),
          )
        }
      />
    )
  );
}

interface SelectProps {
  readonly label: string;
  readonly value: string;
  /** The text of each value. */
  readonly options: Readonly<Record<string, string>>;
  readonly onPick: (value: string) => void;
}

function SelectField({ label, value, options, onPick }: SelectProps): ReactElement {
  return (
    <label className="trace-field">
      <span>{label}</span>
      <select value={value} onChange={({ target }) => onPick(target.value)}>
        {Object.entries(options).map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
