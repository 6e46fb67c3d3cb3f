/** The sequential models that histories are checked against. */
import type { Model, Operation } from "../../../katas/consensus/linearizability-checker/stub.ts";

/** What is called, on which key, with which value; answers are values, or null for "nothing". */
export interface Input {
  readonly call: string;
  readonly key: string;
  readonly value: number;
}
export type Output = number | boolean | null;
export type Op = Operation<Input, Output>;
export type ObjectModel<State> = Model<State, Input, Output>;

export type Kind = "register" | "counter" | "queue" | "set" | "mutex";
export const KINDS: readonly Kind[] = ["register", "counter", "queue", "set", "mutex"];

/** Contents of an object. The initial states, 0 and "", are falsy on purpose. */
export type State = number | string;
/** Returns null if the operation would block in this state. */
type Apply = (state: State, input: Input) => readonly [after: State, answer: Output] | null;

export const APPLY: { readonly [K in Kind]: Apply } = {
  register: (state, { call, value }) => (call === "write" ? [value, null] : [state, Number(state)]),
  counter: (state, { call, value }) =>
    call === "add" ? [Number(state) + value, null] : [state, Number(state)],
  queue: (state, { call, value }) => {
    const digits = String(state);
    if (call === "enq") return [digits + value, null];
    return [digits.slice(1), digits === "" ? null : Number(digits[0])];
  },
  set: (state, { call, value }) => {
    const has = (Number(state) & (1 << value)) !== 0;
    return call === "insert" ? [Number(state) | (1 << value), !has] : [state, has];
  },
  mutex: (state, { call }) =>
    (call === "lock") === (state === 0) ? [1 - Number(state), null] : null,
};

/** One object without partitions, whatever the keys of its inputs are. */
export function modelOf(kind: Kind): ObjectModel<State> {
  return {
    init: () => (kind === "queue" ? "" : 0),
    step(state, input, output) {
      const [after, answer] = APPLY[kind](state, input) ?? [null, null];
      return output === undefined || output === answer ? after : null;
    },
    key: (state) => `${state}`,
  };
}

/** The same object, with `undefined` for its initial state. */
export function startingUndefined(kind: Kind): ObjectModel<State | undefined> {
  const one = modelOf(kind);
  return {
    init: () => undefined,
    step(state, input, output) {
      const after = one.step(state ?? one.init(), input, output);
      return after === one.init() ? undefined : after;
    },
    key: (state) => `${state}`,
  };
}

/** One object per key; with `isPartitioned`, each key is also a partition. */
export function keyedModelOf(
  kind: Kind,
  isPartitioned: boolean,
): ObjectModel<ReadonlyMap<string, State>> {
  const one = modelOf(kind);
  return {
    init: () => new Map(),
    step(state, input, output) {
      const after = one.step(state.get(input.key) ?? one.init(), input, output);
      return after === null ? null : new Map(state).set(input.key, after);
    },
    key: (state) =>
      JSON.stringify(
        [...state].filter(([, value]) => value !== one.init()).sort(([a], [b]) => (a < b ? -1 : 1)),
      ),
    ...(isPartitioned && { partition: ({ key }: Input) => key }),
  };
}

export const CALLS: { readonly [K in Kind]: readonly string[] } = {
  register: ["write", "read"],
  counter: ["add", "get"],
  queue: ["enq", "deq"],
  set: ["insert", "has"],
  mutex: ["lock", "unlock"],
};
