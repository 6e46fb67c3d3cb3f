import type { Call } from "../../syntax/drawing/call.ts";
import type { ReadSteps } from "./read-steps.ts";
import type { Frame } from "../../syntax/drawing/read-sequence.ts";

/** A call, with its parsed label. */
export interface LabeledCall extends ReadSteps {
  readonly call: Call;
}

/**
 * Converts timing phrases in the calls' labels to the equivalent blocks and arrow styles.
 * For example, "on a miss" becomes an `opt miss` block.
 */
export function timedCalls(labeled: readonly LabeledCall[]): Call[] {
  const calls = labeled.map((it, at) => withOwnBlocks(it, at === 0));
  const [first] = labeled;
  const period = first?.timing.get("every");
  for (const [at, { timing }] of labeled.entries())
    if (timing.has("parallel")) putBesidePrevious(calls, at);
  // An interval on the first step repeats the whole poll or job.
  if (first === undefined || period === undefined) return calls;
  const loop = frameAt(first.call.line, "loop", `every ${period}`);
  return calls.map((call) => ({ ...call, frames: [loop, ...call.frames] }));
}

function withOwnBlocks({ call, timing, steps = [] }: LabeledCall, isFirst: boolean): Call {
  const frames = [...call.frames];
  const add = (keyword: Frame["keyword"], label: string): void => {
    if (frames.every((it) => it.label !== label)) frames.push(frameAt(call.line, keyword, label));
  };
  const batch = steps.findLast(({ attributes }) => "batchEvery" in attributes)?.attributes
    .batchEvery;
  const period = batch ?? (isFirst ? undefined : timing.get("every"));
  const branch = timing.get("branch");
  if (timing.has("miss")) add("opt", "miss");
  if (branch !== undefined) add("opt", branch);
  if (period !== undefined) add("loop", `every ${period}`);
  const arrow = timing.has("async") && call.arrow === "solid" ? "open" : call.arrow;
  return { ...call, frames, arrow, isAfterReply: timing.has("replied") };
}

/** Puts a call and its caller's previous call into two branches of a `par` block, each with the steps that it triggers. */
function putBesidePrevious(calls: Call[], at: number): void {
  const { from, line } = calls[at] as Call;
  const isSibling = (call: Call): boolean => call.from === from;
  const start = calls.slice(0, at).findLastIndex((it) => isSibling(it) && it.arrow !== "dotted");
  const previous = calls[start];
  if (previous === undefined || calls[at]?.frames.some(({ keyword }) => keyword === "par")) return;
  const earlier = previous.frames.find(({ keyword }) => keyword === "par");
  const first = earlier ?? frameAt(previous.line, "par", "");
  const own = { ...first, branch: line, line };
  for (const [index, call] of calls.entries()) {
    if (index > at && isSibling(call)) break;
    if (index >= at) calls[index] = { ...call, frames: [own, ...call.frames] };
    else if (index >= start && earlier === undefined)
      calls[index] = { ...call, frames: [first, ...call.frames] };
  }
}

export function frameAt(line: number, keyword: Frame["keyword"], label: string): Frame {
  return { keyword, block: line, branch: 0, line, label, firstLabel: label };
}
