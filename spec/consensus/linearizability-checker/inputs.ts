/** Random histories, recorded from simulated processes on a real object. */
import fc from "fast-check";
import { inSwarm } from "kata/harness";
import { historyOf, type History } from "./history.ts";
import {
  APPLY,
  CALLS,
  KINDS,
  type Input,
  type Kind,
  type Op,
  type Output,
  type State,
} from "./objects.ts";

/** One move of a process: it calls, or its operation takes effect, or it returns, in turn. */
interface Move {
  readonly process: number;
  readonly isRead: boolean;
  readonly value: number;
  readonly key: string;
  /** If unanswered, it takes effect before the timeout ("done"), after it ("late"), or never. */
  readonly fate: "answered" | "done" | "late" | "never";
  /** The made-up output, used with `isLying`. */
  readonly lie: number;
}

interface Shape {
  readonly most: number;
  readonly processes: number;
  readonly info: number;
  readonly values: number;
  readonly keys?: readonly string[];
  /** How many of 7 operations get no answer, as long as `info` allows; default 1. */
  readonly lost?: number;
}

const FATES = ["done", "late", "never"] as const;

function moves({ most, processes, values, keys = [""], lost = 1 }: Shape): fc.Arbitrary<Move[]> {
  // Each move is decoded from the digits of one number: far cheaper than drawing six fields.
  const move = fc.noBias(fc.nat()).map((drawn): Move => {
    let rest = drawn;
    const below = (limit: number): number => {
      const digit = rest % limit;
      rest = (rest - digit) / limit;
      return digit;
    };
    return {
      process: below(processes),
      isRead: below(2) === 1,
      value: 1 + below(values),
      key: keys[below(keys.length)]!,
      lie: below(values + 1),
      fate: below(7) < 7 - lost ? "answered" : FATES[below(FATES.length)]!,
    };
  });
  return fc.array(move, { minLength: 1, maxLength: 3 * most, size: "max" });
}

/**
 * What processes see of a real object: each operation takes effect at one instant of its own. With
 * `isLying`, answers are made up instead.
 */
function play(kind: Kind, all: readonly Move[], shape: Shape, isLying: boolean): Op[] {
  const states = new Map<string, State>();
  const ops: Op[] = [];
  const open = new Map<number, { index: number; move: Move; answer?: Output; isDone: boolean }>();
  const late: number[] = [];
  let infos = 0;
  const takeEffect = (input: Input): Output => {
    const before = states.get(input.key) ?? (kind === "queue" ? "" : 0);
    const [after, answer] = APPLY[kind](before, input) ?? [before, null];
    states.set(input.key, after);
    return answer;
  };
  const advance = (move: Move, event: number): void => {
    const own = open.get(move.process);
    const name = `p${move.process}`;
    if (own === undefined) {
      const overdue = late.shift();
      if (overdue !== undefined) takeEffect(ops[overdue]!.input);
      if (ops.length === shape.most) return;
      const [write, read] = CALLS[kind] as [string, string];
      const input = { call: move.isRead ? read : write, key: move.key, value: move.value };
      open.set(move.process, { index: ops.length, move, isDone: false });
      ops.push({ process: name, input, call: event, ret: Infinity, status: "info" });
      return;
    }
    const { index, isDone } = own;
    const { input, call } = ops[index]!;
    const isLost = own.move.fate !== "answered" && infos < shape.info;
    if (isLost && (isDone || own.move.fate !== "done")) {
      infos += 1;
      open.delete(move.process);
      if (own.move.fate === "late") late.push(index);
    } else if (!isDone) {
      own.answer = takeEffect(input);
      own.isDone = true;
    } else {
      const output = isLying ? lieOf(kind, input, own.move.lie) : own.answer!;
      ops[index] = { process: name, input, output, call, ret: event, status: "ok" };
      open.delete(move.process);
    }
  };
  all.forEach(advance);
  for (let event = all.length; open.size > 0;) {
    for (const { move } of open.values()) advance(move, event++);
  }
  return ops;
}

/** An answer of the right type, true or not. */
function lieOf(kind: Kind, { call }: Input, lie: number): Output {
  if (call === CALLS[kind][0] && kind !== "set") return null;
  if (kind === "mutex") return null;
  if (kind === "set") return lie % 2 === 0;
  return kind === "queue" && lie === 0 ? null : lie;
}

/** Event numbers may be negative, fractional or wider than 32 bits. */
const numberings = inSwarm(
  fc.constant<{ first: number; step: number }>({ first: 0, step: 1 }),
  fc.record({
    first: fc.constantFrom(0, -1_000, -5, 2 ** 32 - 5, 1.7e12),
    step: fc.constantFrom(1, 0.125, 2 ** 30),
  }),
);

/** Histories of one kind of object, their operations in any order. */
function histories(kind: Kind, shape: Shape, isLying: boolean): fc.Arbitrary<History> {
  return fc
    .tuple(moves(shape), fc.array(fc.nat(shape.most), { maxLength: 8 }), numberings)
    .map(([all, swaps, { first, step }]) => {
      const ops = play(kind, all, shape, isLying).map((op): Op => ({
        ...op,
        call: first + step * op.call,
        ret: first + step * op.ret,
      }));
      swaps.forEach((to, from) => {
        if (from >= ops.length || to >= ops.length) return;
        [ops[from], ops[to]] = [ops[to]!, ops[from]!];
      });
      return historyOf(kind, ops);
    });
}

/** Linearizable by construction. */
export const legal = (most: number): fc.Arbitrary<History> =>
  fc.oneof(
    histories("register", { most, processes: 6, info: 6, values: 4 }, false),
    histories("counter", { most, processes: 6, info: 6, values: 2 }, false),
    histories("queue", { most: Math.min(most, 20), processes: 4, info: 3, values: 3 }, false),
    histories("set", { most: Math.min(most, 40), processes: 4, info: 6, values: 5 }, false),
  );

/** Made-up outputs, and few enough operations for brute force. */
export const small = (info: number, most = 6, lost = 1): fc.Arbitrary<History> =>
  fc.oneof(
    ...KINDS.map((kind) => histories(kind, { most, processes: 3, info, values: 2, lost }, true)),
  );

/** Legal or not, on one key or two. */
export const mixed: fc.Arbitrary<History> = fc.oneof(
  legal(20),
  small(2, 8),
  ...[true, false].map((isLying) =>
    histories(
      "register",
      { most: 16, processes: 4, info: 2, values: 2, keys: ["x", "y"] },
      isLying,
    ),
  ),
);

/** Histories on these keys. Those of more than 7 operations are legal. */
export const keyed = (keys: readonly string[]): fc.Arbitrary<History> =>
  fc
    .tuple(fc.constantFrom<Kind>("register", "queue"), fc.boolean())
    .chain(([kind, isLying]) =>
      histories(kind, { most: isLying ? 7 : 24, processes: 3, info: 1, values: 2, keys }, isLying),
    );
