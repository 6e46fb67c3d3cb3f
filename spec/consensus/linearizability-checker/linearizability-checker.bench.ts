/** Budgets of `linearizability-checker`: registers of a few values, half of the operations reads. */
import { defineBench } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/consensus/linearizability-checker/stub.ts";

interface Input {
  readonly key: string;
  /** Undefined: a read. */
  readonly write: number | undefined;
}
type Op = Stub.Operation<Input, number>;
type Register = Stub.Model<number, Input, number>;

const register: Register = {
  init: () => 0,
  step(state, { write }, output) {
    if (write !== undefined) return write;
    return output === undefined || output === state ? state : null;
  },
  key: String,
};
const registers: Register = { ...register, partition: ({ key }) => key };

/** What processes see of real registers, one for each key: every operation takes effect while it is open. */
function record(operations: number, processes: number, keys: number, seed: number): Op[] {
  const random = new SeededRandom(seed);
  const values = new Map<string, number>();
  const open = new Map<number, { readonly op: Op; answer?: number }>();
  const history: Op[] = [];
  for (let event = 0, called = 0; history.length < operations; event += 1) {
    const process = random.below(processes);
    const own = open.get(process);
    if (own === undefined) {
      if (called === operations) continue;
      called += 1;
      const write = random.below(2) === 0 ? undefined : random.below(5);
      const input = { key: `key-${random.below(keys)}`, write };
      open.set(process, {
        op: { process: `p${process}`, input, call: event, ret: Infinity, status: "info" },
      });
    } else if (own.answer === undefined) {
      const { key, write } = own.op.input;
      if (write !== undefined) values.set(key, write);
      own.answer = values.get(key) ?? 0;
    } else {
      history.push({ ...own.op, output: own.answer, ret: event, status: "ok" });
      open.delete(process);
    }
  }
  return history;
}

const FIVE = record(300, 5, 1, 1);
const TEN = record(1_000, 10, 1, 2);

export const bench = defineBench<typeof Stub>("linearizability-checker", {
  workloads: [
    {
      id: "register-300x5",
      rule: 9,
      what: "300 register operations, 5 processes",
      maxRatio: 50,
      setup:
        ({ checkLinearizable }) =>
        () =>
          checkLinearizable(FIVE, register),
    },
  ],
  growth: [
    {
      id: "keys-grow",
      rule: 9,
      what: "a check, by number of partitions",
      sizes: [20, 200, 2_000],
      maxExcess: 0.4,
      setup: ({ checkLinearizable }, size) => {
        const history = record(2 * size, 5, size, 5);
        return () => checkLinearizable(history, registers);
      },
    },
  ],
  counts: [
    {
      id: "steps",
      rule: 9,
      what: "calls of step, 1,000 operations, 10 processes",
      maxRatio: 5,
      run: ({ checkLinearizable }, counter) =>
        checkLinearizable(TEN, counter.watch(register, ["step"])),
    },
  ],
});
