/** Worked cases for `atomic-counter`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/concurrency/atomic-counter/stub.ts";
import { storeOn } from "./stores.ts";

export function raceCases({
  AtomicCounter,
  ContentionError,
}: Pick<typeof Stub, "AtomicCounter" | "ContentionError">): WorkedCases {
  return {
    "a take loses its last race to the write that reaches the limit": async () => {
      for (const maxAttempts of [1, 2, 7, 1_100]) {
        const values = new Map([["a", 0]]);
        const store = storeOn(values, async (name, _args, effect) => {
          if (name === "compareAndSet") values.set("a", values.get("a")! + 1);
          return effect();
        });
        const outcome = await new AtomicCounter({ store, maxAttempts })
          .takeIfBelow("a", maxAttempts)
          .catch((error: unknown) =>
            error instanceof ContentionError ? "ContentionError" : error,
          );
        equal(
          outcome,
          "ContentionError",
          `takeIfBelow("a", ${maxAttempts}) with that many attempts`,
        );
      }
    },
  };
}

export function errorCases({ AtomicCounter }: Pick<typeof Stub, "AtomicCounter">): WorkedCases {
  return {
    "every race is lost, and one of the later store calls rejects": async () => {
      for (const method of ["add", "takeIfBelow"] as const) {
        for (const failing of [3, 4, 5, 6]) {
          const values = new Map([["a", 0]]);
          let storeCalls = 0;
          const store = storeOn(values, async (name, _args, effect) => {
            if ((storeCalls += 1) === failing) throw new Error("timed out");
            if (name === "compareAndSet") values.set("a", values.get("a")! + 1);
            return effect();
          });
          const counter = new AtomicCounter({ store, maxAttempts: 9 });
          equal(
            await counter[method]("a", 99).catch(String),
            "Error: timed out",
            `${method}, if store call ${failing} rejects`,
          );
        }
      }
    },
  };
}

export function overlapCases({ AtomicCounter }: Pick<typeof Stub, "AtomicCounter">): WorkedCases {
  return {
    "a take reads 3 and waits for the answer, another server stores 2, and a second take begins":
      async () => {
        const values = new Map([["a", 3]]);
        const held: (() => void)[] = [];
        const store = storeOn(values, async (_name, _args, effect) => {
          const answer = effect();
          if (held.length === 0) await new Promise<void>((resolve) => void held.push(resolve));
          return answer;
        });
        const counter = new AtomicCounter({ store, maxAttempts: 9 });
        const first = counter.takeIfBelow("a", 3);
        await drainMicrotasks();
        values.set("a", 2);
        const second = counter.takeIfBelow("a", 3);
        held[0]?.();
        equal(
          (await Promise.all([first, second])).filter(Boolean).length,
          1,
          "takes below 3 that succeed",
        );
      },
    "one server takes from four keys at once, which hold 2^40 - 1, 2^40, -1 and nothing":
      async () => {
        const values = new Map([
          ["a", 2 ** 40 - 1],
          ["A", 2 ** 40],
          ["0", -1],
        ]);
        const counter = new AtomicCounter({ store: storeOn(values), maxAttempts: 9 });
        const takes = ["a", "A", "0", "a "].map((key) => counter.takeIfBelow(key, 2 ** 40));
        equal(await Promise.all(takes), [true, false, true, true], "the takes below 2^40");
        equal([...values.values()], [2 ** 40, 2 ** 40, 0, 1], "the stored values");
      },
  };
}
