import { type ReactElement, useState } from "react";
import {
  type Board,
  type Box,
  diagramNow,
  findBox,
  readBoard,
} from "../../../../graders/designs/index.ts";
import {
  addJob,
  addPickedStep,
  type AppliedLine,
  boxTargets,
  currentBroker,
  currentServer,
  lineNotesText,
  type LinePlace,
  sentenceOf,
  serversFor,
  type StepTarget,
  tableTargets,
} from "../../../../graders/editor/index.ts";
import type { NewStepFocus } from "../state/editor-focus.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { endOf } from "../steps/listed-steps.ts";
import { BoxChoices } from "./box-choices.tsx";
import { LineField } from "./line-field.tsx";
import { NewTarget } from "./new-target.tsx";
import { Pane } from "./pane.tsx";
import { Picker } from "./picker.tsx";
import { Slot } from "./step-sentence.tsx";
import { TargetGrid } from "./target-grid.tsx";
import { useEditor } from "./use-editor.ts";

/** The verb and target that the user picked for a new step, whose caller may still be unknown. */
interface Pick {
  readonly target: StepTarget;
  readonly verb: string;
}

/** The picker to open right after a step is added, by the step's verb. */
const FIRST_BLANKS: Readonly<Record<string, string>> = { update: "set", send: "consumer" };

/** Adds a step. A single click chooses its verb and its target, from the user's own tables and boxes. */
export function NewStepPane({ focus }: { readonly focus: NewStepFocus }): ReactElement {
  const { board } = useWhiteboard();
  const { diagram, placeOf, store, show, edit } = useEditor();
  const start = placeOf(Math.min(focus.count ?? endOf(diagram), diagram.steps.length));
  const place = focus.startsJob ? inNewJob(start) : start;
  const isJobStart = place.diagram.isJob && place.diagram.steps.length === 0;
  const [chosen, setChosen] = useState(focus.from);
  const caller = findBox(board, chosen) ?? currentServer(place);
  const [open, setOpen] = useState<"caller" | "target" | Pick | undefined>(
    isJobStart && caller === undefined ? "caller" : undefined,
  );
  const [notice, setNotice] = useState(focus.notice);

  const add = (from: string | undefined, { target, verb }: Pick, text = place.text): void => {
    const now = { ...place, text, diagram: diagramNow(text, place.diagram) };
    const applied = addPickedStep(now, { from, to: target.box.name, verb, data: target.data });
    const [index, said] = [store(applied), lineNotesText(applied.notes)];
    const takesCommand = applied.result && sentenceOf(applied.result).parts[0]?.takesCommand;
    const opens =
      takesCommand && !place.diagram.isJob
        ? "command"
        : firstBlank(board, { target, verb }, isJobStart);
    if (index === undefined) setNotice(said);
    else show({ kind: "step", index, opens, notice: said }, place.diagram.id);
  };
  const pick = (target: StepTarget, verb: string): void => {
    const implied = impliedCaller(place, caller, { target, verb });
    if (implied) add(implied.name, { target, verb });
    else setOpen({ target, verb });
  };
  // After saving a typed step, open the next new step at once, so that the user can keep typing.
  const addTyped = (applied: AppliedLine): void => {
    const [index, said] = [store(applied), lineNotesText(applied.notes)];
    const added = (applied.result?.diagram.steps.length ?? 0) - place.diagram.steps.length;
    if (index === undefined) return;
    const count = Math.max(index + 1, Number(place.at) + added);
    show({ kind: "new", count, notice: said, isTyping: true }, place.diagram.id);
  };
  const isOffered = ({ box }: StepTarget): boolean =>
    focus.to === undefined || box.name === focus.to;
  const close = (): void => setOpen(undefined);
  const subtitle = (
    <span className="editor-caller">
      in{" "}
      <Slot
        label="Box that makes the step"
        isOpen={open === "caller"}
        onClick={() => setOpen("caller")}
      >
        {caller?.name}
      </Slot>
    </span>
  );
  const waiting = typeof open === "object" ? open : undefined;
  return (
    <Pane
      title="New step"
      takesFocus={open === undefined && !focus.isTyping && !focus.keepsFocus}
      subtitle={subtitle}
      footer={
        <LineField
          place={place}
          caller={caller?.name}
          notice={notice}
          takesFocus={focus.isTyping}
          onApply={addTyped}
        />
      }
    >
      {open === undefined && (
        <TargetGrid
          tables={tableTargets(place, caller).filter(isOffered)}
          boxes={boxTargets(place, caller).filter(isOffered)}
          onPick={pick}
          onNew={() => setOpen("target")}
        />
      )}
      {open === "target" && <NewTarget near={caller?.name} box={focus.to} onClose={close} />}
      {(open === "caller" || waiting) && (
        <Picker
          title={isJobStart ? "Which box runs the job?" : "Which box makes this step?"}
          isUnfinished={waiting !== undefined}
          onClose={close}
        >
          <BoxChoices
            label="Boxes"
            boxes={callerChoices(board, waiting !== undefined || isJobStart)}
            newKinds={["service", "worker"]}
            near={caller?.name}
            chosen={caller?.name}
            onPick={(name, text) => {
              if (waiting) return add(name, waiting, withPlace(text, place));
              edit(() => text);
              setChosen(name);
              close();
            }}
          />
        </Picker>
      )}
    </Pane>
  );
}

/** The picker to open for a new step, if any. For a job's first step, it is the timer, unless that is a delivery. */
function firstBlank(board: Board, { target, verb }: Pick, isJobStart: boolean): string | undefined {
  if (isJobStart && verb !== "deliver") return "every";
  const hasConsumer = board.diagrams.some(({ steps }) =>
    steps.some((it) => it.from === target.box.name),
  );
  return verb === "send" && hasConsumer ? undefined : FIRST_BLANKS[verb];
}

/**
 * Infers the caller of a picked step. Returns undefined if the user must choose. A result without a name leaves the
 * choice to `addPickedStep`.
 */
function impliedCaller(
  place: LinePlace,
  caller: Box | undefined,
  { target, verb }: Pick,
): { readonly name: string | undefined } | undefined {
  const isFromServer = caller === undefined || isServer(caller);
  if (verb === "deliver" && isFromServer) return { name: currentBroker(place)?.name };
  const isClientsCall = ["call", "connect"].includes(verb) && target.box.kind !== "external";
  if (caller !== undefined || isClientsCall) return { name: caller?.name };
  const servers = serversFor(place, target.box);
  return servers.length === 1 ? servers[0] : undefined;
}

/** The boxes to offer as a step's caller, with the servers first. */
function callerChoices({ boxes }: Board, needsServer: boolean): Box[] {
  const servers = boxes.filter(isServer);
  return needsServer ? servers : [...servers, ...boxes.filter((box) => !isServer(box))];
}

function isServer({ capacity }: Box): boolean {
  return capacity.role === "logic";
}

/** Adds a job to the worksheet if `diagram` is not in it yet, since a new job is saved only with its first step. */
function withPlace(text: string, { diagram }: LinePlace): string {
  return readBoard(text).diagrams.some(({ id }) => id === diagram.id) ? text : addJob(text);
}

/** The position of the first step in an empty job, which is created if needed. It is saved with that step. */
function inNewJob(place: LinePlace): LinePlace {
  for (const text of [place.text, addJob(place.text)]) {
    const job = readBoard(text).diagrams.find(({ isJob, steps }) => isJob && steps.length === 0);
    if (job !== undefined) return { ...place, text, diagram: job, at: 0 };
  }
  return place;
}
