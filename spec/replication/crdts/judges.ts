/** What the katas on state-based CRDTs check. Their statements explain the steps under "Examples". */
import fc from "fast-check";
import { arg, call, type CallScript, type CallTable, fail, type Step } from "kata/harness";
import { formatEdits, type Heard, inForce } from "./history.ts";
import { type Kind, network, type View } from "./network.ts";

export const REPLICAS = ["a", "b", "c"];
export const ODD_REPLICAS = ["__proto__", "constructor", "a:b", "a"];

/** The steps that move states around. */
export function traffic(names: string[]): CallTable {
  return {
    send: [7, arg.each(names), arg.each([...names.slice(1), names[0]!])],
    resend: [3, names, [1, 2, 3, 6]],
    gather: [1, names],
    restart: [1, names],
  };
}

/** A handwritten script, for `once`. */
export function story(...steps: Step[]): fc.Arbitrary<CallScript<object>> {
  return fc.constant({ setup: {}, steps });
}

/** 299 replicas make the same add, and a hears of all of them. Then come the other steps. */
export function crowd(args: unknown[], ...steps: Step[]): fc.Arbitrary<CallScript<object>> {
  const adds = Array.from({ length: 299 }, (_, i) => call("add", `r${i}-`, ...args));
  return story(...adds, call("gather", "a"), ...steps);
}

/** Two replicas whose names differ in case, or run into a count: add 11 of "r1" and add 1 of "r11". */
export function lookalikes(
  args: unknown[],
  last: (name: string) => Step,
): fc.Arbitrary<CallScript<object>>[] {
  return ["r11", "R1"].map((twin) =>
    story(
      ...Array.from({ length: 11 }, () => call("add", "r1", ...args)),
      call("add", twin, ...args),
      call("send", "r1", "a"),
      call("send", twin, "b"),
      call("gather", "c"),
      last("a"),
      last("b"),
      call("send", "a", twin),
      call("send", twin, "r1"),
      call("send", "b", "r1"),
    ),
  );
}

/** Ends each script with the step that tries the laws of merging on its three replicas. */
export function thenMerged(
  scripts: fc.Arbitrary<CallScript<object>>,
): fc.Arbitrary<CallScript<object>> {
  return scripts.map(({ steps }) => ({ setup: {}, steps: [...steps, call("mergeInEveryOrder")] }));
}

interface Refereed {
  readonly subject: () => (step: Step) => View;
  readonly referee: () => (step: Step, view: View) => void;
}

/** After each step, the replica shows what `expect` makes of the edits that are in force there. */
export function showsWhatItHeard<Replica extends { state(): unknown }>(
  kind: Kind<Replica>,
  expect: (edits: Heard) => string,
): Refereed {
  const judge = (_: Step, { name, shown, heard }: View): void => {
    const expected = expect(inForce(heard));
    if (shown !== expected) fail(`${name} has heard of ${formatEdits(heard)}`, expected, shown);
  };
  return { subject: () => network(kind), referee: () => judge };
}

export function obeysLaws<Replica extends { state(): unknown }>(kind: Kind<Replica>): Refereed {
  return { subject: () => network(kind), referee: () => judgeLaws };
}

function judgeLaws(_: Step, { broken }: View): void {
  if (broken === undefined) return;
  const { law, what, left, right } = broken;
  const compared = `"${law}" compares ${what}, where + is a merge`;
  fail(compared, "both show the same", `${String(left)} and ${String(right)}`);
}

/** Three replicas take turns at `edit`, and pass their state on after every ten. Returns the last. */
export function afterTurns<Replica extends { state(): unknown }>(
  kind: Kind<Replica>,
  edits: number,
  edit: (replica: Replica, index: number) => void,
): Replica {
  const replicas = REPLICAS.map((name) => kind.open(name));
  let at = 0;
  for (let i = 0; i < edits; i += 1) {
    if (i % 10 === 9) {
      const state = JSON.parse(JSON.stringify(replicas[at]!.state())) as never;
      at = (at + 1) % replicas.length;
      replicas[at] = kind.merge(replicas[at]!, [state], REPLICAS[at]!);
    }
    edit(replicas[at]!, i);
  }
  return replicas[at]!;
}

/** For replicas that have a `merge` method, and restart by merging their last state. */
export function merging<Replica extends { state(): unknown; merge(state: never): void }>(
  Class: new (name: string) => Replica,
  show: (replica: Replica) => string,
): Kind<Replica> {
  const merge = (replica: Replica, states: never[]): Replica => {
    for (const state of states) replica.merge(state);
    return replica;
  };
  return {
    open: (name, state) => merge(new Class(name), state === undefined ? [] : [state]),
    merge,
    show,
  };
}
