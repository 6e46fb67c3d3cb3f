/** Wide histories and long states, each with only one valid order. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/linearizability-checker/stub.ts";

const opOf = (input: number, call: number, ret: number): Stub.Operation<number, null> => ({
  process: `p${call}`,
  input,
  output: null,
  call,
  ret,
  status: "ok",
});

/** Takes the inputs 0, 1, 2 and so on, in that order only. */
const counting: Stub.Model<number, number, null> = {
  init: () => 0,
  step: (next, input) => (input === next ? next + 1 : null),
  key: String,
};

export function searchCases(checkLinearizable: typeof Stub.checkLinearizable): WorkedCases {
  return {
    "140 operations all overlap, and are valid only in the reverse order of their calls": () => {
      const order = Array.from({ length: 140 }, (_, i) => 139 - i);
      const history = order.map((input, i) => opOf(input, i, 1_000 + i));
      equal(checkLinearizable(history, counting).ok, true, "ok");
    },
    "two writes overlap, and a read sees either; the model's keys are long and differ only in the middle":
      () => {
        const padding = "x".repeat(2_100);
        for (const seen of [1, 2]) {
          // Input 0 is the read.
          const register: Stub.Model<number, number, null> = {
            init: () => 0,
            step: (state, input) => input || (state === seen ? state : null),
            key: (state) => `${padding}${state}${padding}`,
          };
          equal(
            checkLinearizable([opOf(1, 1, 4), opOf(2, 2, 5), opOf(0, 6, 7)], register).ok,
            true,
            `ok, if the read sees write ${seen}`,
          );
        }
      },
  };
}

export function partitionCases(checkLinearizable: typeof Stub.checkLinearizable): WorkedCases {
  return {
    "of 1,100 partitions with one operation each, only the last is wrong": () => {
      const history = Array.from({ length: 1_100 }, (_, i) => opOf(i, 2 * i, 2 * i + 1));
      const model: Stub.Model<number, number, null> = {
        ...counting,
        step: (state, input) => (input < 1_099 ? state : null),
        partition: (input) => `k${input}`,
      };
      equal(
        checkLinearizable(history, model),
        { ok: false, partition: "k1099", longest: [] },
        "the verdict",
      );
    },
  };
}
