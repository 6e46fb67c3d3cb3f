import type { HuntPlan, HuntRecord } from "../model/hunt.ts";
import type { MutationRecord } from "../model/mutation.ts";
import type { BenchPlan, BenchRecord } from "../model/bench.ts";
import type { SpecPlan, SpecRecord } from "../model/outcome.ts";
import type { RunnerRecord } from "../model/spec-job.ts";
import { planWithoutGrader, readChannel, replaceConsole, writeChannel } from "./host.ts";

/**
 * The private channel to the grader: one plan in, records out. It is opened, and the functions it
 * needs are captured, before a subject loads. Each record is written immediately, so it survives
 * whatever the subject does next.
 */
const { stringify } = JSON;
const { isArray } = Array;
const { ownKeys } = Reflect;

let nonce: string | undefined;
let received: unknown;

export function isChannelOpen(): boolean {
  return nonce !== undefined;
}

/** Sends a record to the grader. Without a grader (plain `vitest run`), this does nothing. */
export function emit(
  record: SpecRecord | BenchRecord | MutationRecord | HuntRecord | RunnerRecord,
): void {
  if (nonce === undefined) return;
  writeChannel(`${nonce} ${serialize(record)}`);
}

/** Sends what the subject prints to the grader, if there is one. */
export function captureConsole(shouldSend: (text: string) => boolean = () => true): void {
  if (nonce !== undefined) replaceConsole(shouldSend);
}

/**
 * Serializes a record as JSON. `JSON.stringify` is used only for primitives: on an object it would
 * call any `toJSON` that the subject has planted on a prototype.
 */
function serialize(value: unknown): string {
  if (typeof value !== "object" || value === null) return stringify(value);
  let text = "";
  if (isArray(value)) {
    for (let i = 0; i < value.length; i += 1) text += `${i === 0 ? "" : ","}${serialize(value[i])}`;
    return `[${text}]`;
  }
  const keys = ownKeys(value) as string[];
  for (let i = 0; i < keys.length; i += 1) {
    const key = keys[i]!;
    const member = (value as Record<string, unknown>)[key];
    if (member === undefined) continue;
    text += `${text === "" ? "" : ","}${stringify(key)}:${serialize(member)}`;
  }
  return `{${text}}`;
}

/** The plan, if the channel is open or there is no grader. Unlike `openChannel`, it never waits. */
export function openedPlan<Plan>(): Plan | undefined {
  const inline = planWithoutGrader();
  return (inline === undefined ? received : JSON.parse(inline)) as Plan | undefined;
}

/** Opens the channel and returns what the grader wants judged. Call it before a subject loads. */
export function openChannel<Plan extends SpecPlan | BenchPlan | HuntPlan = SpecPlan>(): Plan {
  const inline = planWithoutGrader();
  if (inline !== undefined) return JSON.parse(inline) as Plan;
  if (nonce === undefined) {
    const line = readChannel();
    const space = line.indexOf(" ");
    nonce = line.slice(0, space);
    received = JSON.parse(line.slice(space + 1));
  }
  return received as Plan;
}
