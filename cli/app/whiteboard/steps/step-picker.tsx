import { type ReactElement, useState } from "react";
import {
  capacityOf,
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
  "": "Make an ordinary call, which only passes the request on",
  send: "Publish a message, for the boxes that consume it",
  deliver: "Deliver a message to the box that processes it",
  ack: "Acknowledge the message, so that the queue does not deliver it again",
  relay:
    "Forward the changes that a database has already stored, so that a crash loses none (a change stream or an outbox)",
  call: "Call the external provider that the task names",
  "call other": "Call some other external service",
  hold: "Keep the connection open between these two boxes, so that updates can be pushed back",
  push: "Push an update to the client, without being asked",
};

/** First what the request still needs, then every other step. None is folded away, since a hint may ask for any. */
export function StepPicker({ needed = [], ...props }: StepPickerProps): ReactElement {
  const { task, ends, steps, onPick } = props;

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
            {labelOf(step, ends)}
          </button>
          <small>{why}</small>
        </div>
      ))}
      {needed.length > 0 && steps.length > needed.length && <h3>Other steps</h3>}
      <AllSteps {...props} needed={needed} />
      {notes.map((note) => (
        <small key={note}>{note}</small>
      ))}
    </div>
  );
}

function labelOf(step: string, { from, to }: Ends): string {
  if (step === "" && to.kind === "object")
    return "Check that a file exists, or start an upload, without sending the file";
  if (step === "send" && to.kind === "cache")
    return "Publish a message to the servers that subscribe to this cache (pub/sub)";
  if (step === "relay" && capacityOf(to).role === "store")
    return "Receive each change that this database stores (a change stream or an outbox)";
  if (step === "relay" && capacityOf(from).role !== "store")
    return "Pass on changes that this box has received from a database. An outbox needs an arrow that starts at that database";
  if (step === "" && from === to) return "Do something that reads and writes no data";
  if (step === "" && (to.kind === "cache" || capacityOf(to).role === "broker"))
    return "Subscribe to its messages";
  return MEANINGS[step] ?? step.replace(/^work (.*)/, "Run the computation “$1”");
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
  const isOther = (step: string): boolean => needed.every((it) => it.step !== step);
  const buttons = (name: string): ReactElement[] =>
    accesses
      .filter((operation) => isOther(`${operation} ${name}`))
      .map((operation) => (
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
                  <b translate="no">{name}</b>{" "}
                  <small>
                    {task.data[name]?.label ?? "your own data, which you added in another step"}
                  </small>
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
              Use a single word that cannot be mistaken for one of the names above.
            </p>
          )}
        </>
      )}
      {steps
        .filter((it) => !isAccess(it.split(" ")[0]) && isOther(it))
        .map((step) => (
          <button key={step} type="button" onClick={() => onPick(step)}>
            {labelOf(step, ends)}
            {step.startsWith("work ") && `, which ${task.work[step.slice("work ".length)]?.label}`}
          </button>
        ))}
    </>
  );
}
