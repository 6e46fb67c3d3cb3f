import { type ReactElement, useState } from "react";
import type { DesignTask } from "../../../../graders/worksheet/definition/design-parts.ts";
import { parseMessage } from "../../../../graders/worksheet/design/read/message.ts";
import { isAccess, typedSteps } from "../../../../graders/worksheet/design/read/typed-steps.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Ends } from "../text/trace-click.ts";

interface StepPickerProps {
  readonly task: DesignTask;
  readonly ends: Ends;
  readonly steps: readonly string[];
  readonly onPick: (step: string) => void;
}

const MEANINGS: Readonly<Record<string, string>> = {
  "": "Nothing more: a plain call, or a subscription",
  send: "Publish a message",
  deliver: "The consumer gets a message",
  ack: "Acknowledge the message",
  relay: "Pass on committed changes: an outbox or a change stream",
  call: "Call the task's provider",
  "call other": "Call another third party",
  hold: "Keep the connection open",
  push: "Send the client what it has not asked for",
};

/** A row of operations for each kind of data, then the other steps. Their order suggests nothing. */
export function StepPicker({ task, ends, steps, onPick }: StepPickerProps): ReactElement {
  const { board } = useWhiteboard();
  const [typed, setTyped] = useState("");
  const own = typed.trim().replace(/\s+/g, "-");
  const accesses = [...new Set(steps.map((it) => it.split(" ")[0]).filter(isAccess))];
  const isName = (name: string): boolean =>
    typedSteps(ends, parseMessage(`read ${name}`), task)?.[0]?.name === name;
  const used = board.diagrams
    .flatMap((it) => it.steps.flatMap(({ text }) => parseMessage(text).parts))
    .flatMap(({ words }) => /^(?:read|write|delete) (\S+)$/.exec(words)?.[1] ?? []);
  const buttons = (name: string): ReactElement[] =>
    accesses.map((operation) => (
      <button
        key={operation}
        type="button"
        aria-label={`${operation} ${name || "your own data"}`}
        disabled={!isName(name)}
        onClick={() => onPick(`${operation} ${name}`)}
      >
        {operation}
      </button>
    ));
  return (
    <div className="choices">
      {accesses.length > 0 && (
        <>
          {[...new Set([...Object.keys(task.data), ...used.filter(isName)])].map((name) => (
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
        .filter((it) => !isAccess(it.split(" ")[0]))
        .map((step) => (
          <button key={step} type="button" onClick={() => onPick(step)}>
            {MEANINGS[step] ?? step.replace("work", "Do the work:")}
          </button>
        ))}
    </div>
  );
}
