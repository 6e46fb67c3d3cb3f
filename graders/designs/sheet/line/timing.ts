import { durationSeconds, SECONDS } from "../../quantity/units.ts";
import { blockAttributes } from "../drawing/block-attributes.ts";
import type { Dialect } from "../edit/dialect.ts";
import { changeStep } from "../edit/edit-steps.ts";
import type { Diagram, Step } from "../edit/read-board.ts";
import { TIMING } from "../phrases/timing-phrases.ts";
import { replyBefore, setReplyFirst } from "../trace/edit-calls.ts";
import { branchOf, setBranch, setMiss, setTimer } from "../trace/edit-frames.ts";
import { isBesidePrevious, repeatOf, setRepeat, toggleParallel } from "../trace/wrap-steps.ts";

export function timingOf(diagram: Diagram, step: Step, dialect: Dialect): Map<string, string> {
  const seconds =
    step === diagram.steps[0] ? repeatOf(diagram, dialect) : ownSeconds(diagram, step, dialect);
  const frame = branchOf(step, dialect);
  const branch = frame && blockAttributes(frame).length === 0 ? frame.label : undefined;
  const timing = new Map<string, string>();
  if (step.arrow === "open") timing.set("async", "yes");
  if (step.frames.some(dialect.isMiss)) timing.set("miss", "yes");
  if (branch !== undefined)
    timing.set(
      "branch",
      TIMING.some(({ pairs }) => pairs[0]?.[1] === branch) ? branch : "[] sometimes",
    );
  if (isBesidePrevious(diagram, step)) timing.set("parallel", "yes");
  if (seconds !== undefined) timing.set("every", intervalText(seconds));
  if (replyBefore(diagram, step)?.sent !== undefined) timing.set("replied", "yes");
  return timing;
}

/** An interval in the largest unit that divides it, such as `10m`. */
function intervalText(seconds: number): string {
  const units = Object.entries({ d: SECONDS.day, h: SECONDS.hour, m: SECONDS.minute, s: 1 });
  const [unit, size] = units.find(([, it]) => seconds % it === 0) ?? ["ms", 0.001];
  return `${Number((seconds / size).toFixed(3))}${unit}`;
}

/** Changes one entry of a step's timing. An interval repeats a whole job or poll, and batches a later step of a request. */
export function setTiming(
  text: string,
  diagram: Diagram,
  step: Step,
  [name, value]: readonly [string, string | undefined],
  dialect: Dialect,
): string {
  const isOn = value !== undefined;
  if (name === "async") return changeStep(text, diagram, step, { arrow: isOn ? "open" : "solid" });
  if (name === "replied") return setReplyFirst(text, diagram, step, isOn);
  if (name === "miss") return setMiss(text, diagram, step, isOn, dialect);
  if (name === "branch") return setBranch(text, diagram, step, value, dialect);
  if (name === "parallel") return toggleParallel(text, diagram, step);
  const seconds = durationSeconds(value ?? "") || undefined;
  const isWhole =
    step === diagram.steps[0] || (diagram.isJob && !ownSeconds(diagram, step, dialect));
  return isWhole
    ? setRepeat(text, diagram, seconds, dialect)
    : setTimer(text, diagram, step, seconds, dialect);
}

/** The interval of a timer around a step, unless that timer repeats the whole diagram. */
function ownSeconds(
  { steps: [first] }: Diagram,
  { frames }: Step,
  dialect: Dialect,
): number | undefined {
  return dialect.secondsIn(frames.filter(({ line }) => line !== first?.frames[0]?.line));
}
