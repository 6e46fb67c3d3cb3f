import { readBoard } from "../../designs/syntax/board/read-board.ts";
import { isSameName } from "../../designs/text/names.ts";
import type { StepPlace } from "../line/write-label.ts";
import { inputsAt, valuesReadBefore } from "./request-values.ts";
import { slotsOf } from "./statement-slots.ts";
import type { ValueChoice } from "./value-choices.ts";

/* What the slots of a Redis command offer. A command is its name and its arguments, as written. */

/** The commands in the menu, each with the arguments after its key. */
export const REDIS_COMMANDS: readonly { name: string; meaning: string; rest: string[] }[] = [
  { name: "GET", meaning: "Reads a key's value", rest: [] },
  { name: "SET", meaning: "Stores a value under a key", rest: ["1"] },
  { name: "DEL", meaning: "Removes a key", rest: [] },
  { name: "INCR", meaning: "Adds 1, and returns the sum", rest: [] },
  { name: "DECR", meaning: "Subtracts 1, and returns the rest", rest: [] },
  { name: "EXPIRE", meaning: "Gives a key a TTL", rest: ["600"] },
];

export const SET_CONDITIONS: Readonly<Record<string, string>> = {
  NX: "Only if the key does not exist",
  XX: "Only if the key exists",
};

/** A `SET` command, taken apart for its slots. */
export interface SetCommand {
  readonly key: string;
  readonly value: string;
  readonly condition: string | undefined;
  readonly ttlSeconds: string | undefined;
  readonly others: readonly string[];
}

export function readSet(command: readonly string[]): SetCommand | undefined {
  const [name, key, value, ...options] = command;
  if (name?.toUpperCase() !== "SET" || key === undefined || value === undefined) return undefined;
  if (/^(?:[NX]X|[EP]X|=)$/i.test(value)) return undefined;
  const expiry = options.findIndex((it) => /^ex$/i.test(it));
  const rest = expiry < 0 ? options : options.toSpliced(expiry, 2);
  const condition = rest.find((it) => /^[NX]X$/i.test(it));
  const ttlSeconds = expiry < 0 ? undefined : options[expiry + 1];
  return { key, value, condition, ttlSeconds, others: rest.filter((it) => it !== condition) };
}

export function printSet({ key, value, condition, ttlSeconds, others }: SetCommand): string[] {
  const expiry = ttlSeconds === undefined ? [] : ["EX", ttlSeconds];
  return ["SET", key, value, ...(condition === undefined ? [] : [condition]), ...expiry, ...others];
}

/** The key for a new command: one that the design already has for this data, or else one for each starting row. */
export function firstKey(place: StepPlace, data: string): string {
  const used = readBoard(place.text)
    .diagrams.flatMap(({ steps }) => steps)
    .flatMap((step) =>
      step.reading.parts.flatMap((it) =>
        isSameName(it.data, data) ? (slotsOf(step, it).command?.[1] ?? []) : [],
      ),
    );
  const names = place.subject.task.scenarioSetup?.rowsFor ?? ["id"];
  return used[0] ?? [data, ...names.map((it) => `{${it}}`)].join(":");
}

/** Adds a part such as `{seatId}` to a key, or removes it. */
export function toggledKey(key: string, part: string): string {
  const parts = key.split(":");
  return (parts.includes(part) ? parts.filter((it) => it !== part) : [...parts, part]).join(":");
}

export function argumentChoices(place: StepPlace, isDuration: boolean): ValueChoice[] {
  return [...inputsAt(place), ...valuesReadBefore(place)]
    .filter(({ kind }) => kind === (isDuration ? "duration" : "single"))
    .map(({ name, meaning }) => ({ text: `{${name}}`, meaning }));
}
