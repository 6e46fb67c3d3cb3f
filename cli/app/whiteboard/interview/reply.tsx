import { type ReactElement, useRef, useState } from "react";
import { type Command, interviewerOf, isAskingWeakest } from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { LiveRound } from "./live-round.ts";
import { NumberField, QuestionSearch, WordsField } from "./reply-fields.tsx";
import type { Round } from "./use-round.ts";

/** Tells the user where on the board to answer an interview section, by section ID. */
const DIRECTIONS: Readonly<Record<string, string>> = {
  dataModel: "In Draw, add a store, give it data, and click the data to write its table.",
  api: "In Trace, pick each request, and write its operation.",
};

/** The commands that have a button. */
type Word = "ready" | "pass" | "hint" | "undo";

interface Props extends Pick<Round, "send"> {
  readonly live: LiveRound;
}

/** The input for the answer that the interviewer awaits. The user can switch it to a question or a note. */
export function Reply({ live, send }: Props): ReactElement {
  const { session, floor, posedEntry } = live;
  const { run, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const { awaited, ready, steps, canPass, canUndo } = floor;
  const [aside, setAside] = useState<"question" | "note">();
  const root = useRef<HTMLDivElement>(null);
  const reply = (command: Command): void => {
    setAside(undefined);
    send(command);
    // Restore the focus after the input is replaced. Skip fields on touch screens, where the keyboard would open.
    requestAnimationFrame(() => {
      const hasKeys = !matchMedia("(pointer: coarse)").matches;
      const field = hasKeys ? root.current?.querySelector<HTMLElement>("input, textarea") : null;
      if (field) field.focus();
      else if (document.activeElement === document.body) root.current?.focus();
    });
  };
  const press = (kind: Word): void => {
    // Words that were typed but not sent would otherwise end up under the next question.
    const words = root.current?.querySelector("textarea");
    if (kind === "ready" && words?.value.trim()) words.form?.requestSubmit();
    else reply({ kind });
  };
  const command = (kind: Word, label: string): ReactElement => (
    <Button
      size="small"
      variant={kind === "ready" ? "primary" : undefined}
      onClick={() => press(kind)}
    >
      {label}
    </Button>
  );
  const toggle = (kind: NonNullable<typeof aside>, label: string): ReactElement => (
    <Button
      size="small"
      aria-pressed={aside === kind}
      onClick={() => setAside(aside === kind ? undefined : kind)}
    >
      {label}
    </Button>
  );
  const picks = (options: readonly string[]): ReactElement => (
    <div className="picks" role="group" aria-label="Answers">
      {options.map((option, index) => (
        <button key={index} type="button" onClick={() => reply({ kind: "pick", index })}>
          {withCode(option)}
        </button>
      ))}
    </div>
  );
  const shown = aside ?? awaited.kind;
  const field = { session, send: reply, isOpened: aside !== undefined };
  return (
    <div className="reply" ref={root} tabIndex={-1}>
      {shown === "question" && <QuestionSearch {...field} />}
      {(shown === "words" || shown === "note") && (
        <WordsField {...field} label={shown === "note" ? "Your note" : "Your answer"} />
      )}
      {!aside && awaited.kind === "estimate" && (
        <NumberField key={session.open?.probe.key} field={awaited} send={reply} />
      )}
      {!aside && awaited.kind === "pick" && picks(awaited.options)}
      {awaited.kind === "pick" && isAskingWeakest(session) && ui.stage === "draw" && (
        <p className="soft">Or click the box on the board.</p>
      )}
      {!aside && steps.length > 0 && (
        <details>
          <summary>Pick one of its steps (optional)</summary>
          {picks(steps)}
        </details>
      )}
      {shown === "sheet" && session.open === undefined && interviewerOf(session).watchesSheet && (
        <p className="soft">{DIRECTIONS[session.section.id]}</p>
      )}
      <div className="row">
        {posedEntry && !run && (
          <Button size="small" variant="primary" onClick={() => dispatch.showStage("review")}>
            Back to the challenge
          </Button>
        )}
        {!posedEntry && ready && command("ready", ready.label)}
        {!posedEntry && canPass && command("pass", "Skip")}
        {canUndo && command("undo", "Take that back")}
        {awaited.kind !== "question" && toggle("question", "Ask a question")}
        {awaited.kind !== "words" && toggle("note", "Note")}
        {command("hint", "Hint")}
      </div>
    </div>
  );
}
