/** Tasks and machines for `worker-scheduler`, valid and invalid. */
import fc from "fast-check";
import { inSwarm, notIntegersIn, plainKeys } from "kata/harness";
import type { Burst, Machine, Task } from "../../../katas/concurrency/worker-scheduler/stub.ts";

export interface Input {
  tasks: Task[];
  machine: Machine;
}

export const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
const bursts = (kind: fc.Arbitrary<"cpu" | "io">, maxLength: number): fc.Arbitrary<Burst[]> =>
  fc.array(
    fc.record({ kind, ms: range(1, 10) }).map(({ kind, ms }): Burst => {
      return kind === "cpu" ? { cpu: ms } : { io: ms };
    }),
    { minLength: 1, maxLength },
  );
/** Up to eight tasks, most of which arrive within a few ms. */
export function taskLists(
  kinds: fc.Arbitrary<"cpu" | "io"> = fc.constantFrom("cpu", "cpu", "io"),
  arrive: fc.Arbitrary<number> = range(0, 8),
): fc.Arbitrary<Task[]> {
  const names = fc.oneof(
    { withCrossShrink: true },
    fc.constant(["A", "B", "C", "D", "E", "F", "G", "H"]),
    fc.uniqueArray(plainKeys(), { minLength: 8, maxLength: 8 }),
  );
  const drafts = fc.array(fc.record({ arrive, bursts: bursts(kinds, 4) }), {
    maxLength: 8,
    size: "max",
  });
  return fc.record({ names, drafts }).map(({ names, drafts }) => {
    return drafts.map((draft, i): Task => ({ id: names[i]!, ...draft }));
  });
}
export const machines: fc.Arbitrary<Machine> = fc
  .record({
    cores: inSwarm(range(1, 4), range(1, 7)),
    quantum: fc.oneof(inSwarm(range(1, 5), range(1, 11)), fc.constant(Infinity)),
    switchMs: fc.oneof(fc.constant(undefined), inSwarm(range(0, 2), range(0, 13))),
  })
  .map(({ switchMs, ...rest }) => (switchMs === undefined ? rest : { ...rest, switchMs }));
export const inputs: fc.Arbitrary<Input> = fc.record({ tasks: taskLists(), machine: machines });

export const task = (changes: object): Task => ({
  id: "A",
  arrive: 0,
  bursts: [{ cpu: 1 }],
  ...changes,
});
export const machine = (changes: object): Machine => ({
  cores: 1,
  quantum: 1,
  switchMs: 0,
  ...changes,
});

export const EDGE_CASES: Input[] = [
  // The statement's example.
  {
    tasks: [
      { id: "A", arrive: 0, bursts: [{ cpu: 2 }, { io: 4 }, { cpu: 2 }] },
      { id: "B", arrive: 0, bursts: [{ cpu: 3 }] },
    ],
    machine: { cores: 1, quantum: Infinity },
  },
  { tasks: [task({ id: "1" }), task({ id: "0" })], machine: machine({ switchMs: 1 }) },
  // C's switch on core 1 is over at 7, when A comes back to core 0 without one.
  {
    tasks: [
      { id: "A", arrive: 0, bursts: [{ cpu: 6 }, { io: 1 }, { cpu: 1 }] },
      { id: "B", arrive: 0, bursts: [{ cpu: 5 }] },
      { id: "C", arrive: 0, bursts: [{ cpu: 3 }] },
    ],
    machine: { cores: 2, quantum: Infinity, switchMs: 2 },
  },
  { tasks: [task({})], machine: machine({ cores: 1_024 }) },
];

/** More than 256 tasks, on a few cores and on the most. */
export const largeInputs: fc.Arbitrary<Input>[] = [16, 1_024].map((cores) =>
  fc.constant({
    tasks: Array.from({ length: Math.max(300, cores + 40) }, (_, i) =>
      task({ id: `T${i}`, bursts: [{ cpu: 1 + (i % 3) }, { io: 1 }] }),
    ),
    machine: machine({ cores, quantum: 2 }),
  }),
);

export const ODD_IDS: Input[] = ["__proto__", "constructor", "", " "].map((id) => ({
  tasks: [task({ id }), task({})],
  machine: machine({}),
}));

export const badTaskLists = (): Task[][] => [
  ...notIntegersIn(0, Number.MAX_SAFE_INTEGER).map((arrive) => [task({ arrive })]),
  ...notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((cpu) => [task({ bursts: [{ cpu }] })]),
  ...notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((io) => [
    task({ bursts: [{ cpu: 1 }, { io }] }),
  ]),
  [task({ bursts: [] })],
  [task({ arrive: 1 }), task({})],
];
export const badMachines: Machine[] = [
  ...notIntegersIn(1, 1_024).map((cores) => machine({ cores })),
  ...notIntegersIn(1, Number.MAX_SAFE_INTEGER)
    .filter((quantum) => quantum !== Infinity)
    .map((quantum) => machine({ quantum })),
  ...notIntegersIn(0, Number.MAX_SAFE_INTEGER).map((switchMs) => machine({ switchMs })),
];
export const badSpeedups: (readonly [number, number])[] = [
  ...[-0.1, 1.1, Number.NaN, Infinity].map((p) => [p, 2] as const),
  ...notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((n) => [0.5, n] as const),
];
