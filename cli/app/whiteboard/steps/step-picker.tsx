import { type ReactElement, useState } from "react";
import {
  type DesignTask,
  isAccess,
  parseMessage,
  typedSteps,
} from "../../../../graders/designs/index.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Ends } from "../text/trace-click.ts";
import { type Offer, wrongBoxNote } from "./step-offers.ts";

interface StepPickerProps {
  readonly task: DesignTask;
  readonly ends: Ends;
  readonly steps: readonly string[];
  readonly needed?: readonly Offer[];
  readonly onPick: (step: string) => void;
}

const MEANINGS: Readonly<Record<string, string>> = {
  "": "Nothing more: a plain call, or a subscription",
  send: "Publish a message",
  deliver: "The consumer gets a message",
  ack: "Acknowledge the message",
  relay:
    "Pass on each change once it is stored, so that a crash loses none (an “outbox” or “change stream”)",
  call: "Call the task's provider",
  "call other": "Call another third party",
  hold: "Keep the connection open",
  push: "Send the client what it has not asked for",
};

/** First what the request still needs. Where that is reads and writes, the many others are folded. */
export function StepPicker({ needed = [], ...props }: StepPickerProps): ReactElement {
  const { task, ends, steps, onPick } = props;
  const [isOpen, setOpen] = useState(false);
  const canFold = needed.some(({ step }) => isAccess(step.split(" ")[0]));
  const notes = Object.keys(task.data)
    .filter((name) => steps.includes(`write ${name}`))
    .flatMap((name) => wrongBoxNote(task, ends, name) ?? []);
  return (
    <div className="choices">
      {needed.map(({ step, why }) => (
        <div key={step} className="offer">
          <button
            type="button"
            className="primary"
            aria-description={why}
            onClick={() => onPick(step)}
          >
            {labelOf(step)}
          </button>
          <small>{why}</small>
        </div>
      ))}
      {canFold && (
        <button
          type="button"
          className="link"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          Other steps
        </button>
      )}
      {(isOpen || !canFold) && <AllSteps {...props} needed={needed} />}
      {notes.map((note) => (
        <small key={note}>{note}</small>
      ))}
    </div>
  );
}

function labelOf(step: string): string {
  return MEANINGS[step] ?? step.replace(/^work/, "Do the work:");
}

/** A row of operations for each kind of data that the box can keep, then the other steps. */
function AllSteps({ task, ends, steps, needed, onPick }: Required<StepPickerProps>): ReactElement {
  const { board } = useWhiteboard();
  const [typed, setTyped] = useState("");
  const own = typed.trim().replace(/\s+/g, "-");
  const accesses = [...new Set(steps.map((it) => it.split(" ")[0]).filter(isAccess))];
  const isName = (name: string): boolean =>
    typedSteps(ends, parseMessage(`read ${name}`), task)?.[0]?.name === name;
  const isKept = (name: string): boolean => wrongBoxNote(task, ends, name) === undefined;
  const used = board.diagrams
    .flatMap((it) => it.steps.flatMap(({ text }) => parseMessage(text).parts))
    .flatMap(({ words }) => /^(?:read|write|delete) (\S+)$/.exec(words)?.[1] ?? []);
  const buttons = (name: string): ReactElement[] =>
    accesses.map((operation) => (
      <button
        key={operation}
        type="button"
        aria-label={`${operation} ${name || "your own data"}`}
        disabled={!isName(name) || !isKept(name)}
        onClick={() => onPick(`${operation} ${name}`)}
      >
        {operation}
      </button>
    ));
  return (
    <>
      {accesses.length > 0 && (
        <>
          {[...new Set([...Object.keys(task.data), ...used.filter(isName)])]
            .filter(isKept)
            .map((name) => (
              <div key={name} className="data-row">
                <span>
                  <b>{name}</b> <small>{task.data[name]?.label ?? "your own"}</small>
                </span>
                {buttons(name)}
              </div>
            ))}
          <div className="data-row">
            <input
              type="text"
              aria-label="Your own data"
              placeholder="your own data"
              autoCapitalize="off"
              value={typed}
              onChange={({ target }) => setTyped(target.value)}
            />
            {buttons(own)}
          </div>
          {own !== "" && !isName(own) && (
            <p className="problem" role="status">
              Use a plain word that differs clearly from the names above.
            </p>
          )}
        </>
      )}
      {steps
        .filter((it) => !isAccess(it.split(" ")[0]) && !needed.some(({ step }) => step === it))
        .map((step) => (
          <button key={step} type="button" onClick={() => onPick(step)}>
            {labelOf(step)}
          </button>
        ))}
    </>
  );
}
