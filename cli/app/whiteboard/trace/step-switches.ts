import {
  canHold,
  canSet,
  changeStep,
  type Diagram,
  type Dialect,
  findBox,
  isBesidePrevious,
  parseMessage,
  readBoard,
  replyBefore,
  setHeld,
  setMiss,
  setReplyFirst,
  type Step,
  toggleParallel,
} from "../../../../graders/designs/index.ts";
import { setAttribute } from "../text/edit-message.ts";

export interface StepSwitch {
  readonly label: string;
  readonly isOn: boolean;
  /** The sheet with the switch flipped. */
  readonly flip: () => string;
}

const WRITES = /(?:^|\+ )(?:write|delete) /;

/** The on/off options for a step. They depend only on the board, never on the design problem. */
export function switchesOf(
  text: string,
  diagram: Diagram,
  step: Step,
  dialect: Dialect,
): StepSwitch[] {
  if (step.isReply) return [];
  const board = readBoard(text);
  const earlier = diagram.steps.slice(0, diagram.steps.indexOf(step));
  const switches: StepSwitch[] = [];
  const offer = (label: string, isOn: boolean, flip: () => string): void =>
    void switches.push({ label, isOn, flip });

  const isOpen = step.arrow === "open";
  if (step.from !== step.to && findBox(board, step.from)?.capacity.role !== "broker")
    offer("Don’t wait", isOpen, () =>
      changeStep(text, diagram, step, { arrow: isOpen ? "solid" : "open" }),
    );

  const reply = replyBefore(diagram, step);
  const isAnswered = reply?.sent !== undefined;
  if (reply !== undefined)
    offer("Reply first", isAnswered, () => setReplyFirst(text, diagram, step, !isAnswered));

  const isHeld = parseMessage(step.text).parts[0]?.words === "hold";
  if (canHold(board, diagram, step))
    offer("Keep open", isHeld, () => setHeld(text, diagram, step, !isHeld, dialect));

  const isMiss = step.frames.some(dialect.isMiss);
  const followsLookup = earlier.some(
    ({ from, to }) => from === to || ["cache", "cdn"].includes(findBox(board, to)?.kind ?? ""),
  );
  if ((isMiss || followsLookup) && canSet(diagram, step, "miss", dialect))
    offer("Only on a miss", isMiss, () => setMiss(text, diagram, step, !isMiss, dialect));

  const toggled = toggleParallel(text, diagram, step);
  if (toggled !== text)
    offer("In parallel with the previous step", isBesidePrevious(diagram, step), () => toggled);

  const followsWrite = earlier.some(
    ({ from, to, text: said }) => from === step.from && to === step.to && WRITES.test(said),
  );
  const part = dialect.parse(step.text)?.parts.findIndex(({ words }) => WRITES.test(words)) ?? -1;
  const isJoined = step.text.includes("commit=together");
  if (part >= 0 && followsWrite)
    offer("Same transaction as the previous write", isJoined, () => {
      const message = setAttribute(step.text, part, "commit", isJoined ? undefined : "together");
      return changeStep(text, diagram, step, { text: message });
    });
  return switches;
}
