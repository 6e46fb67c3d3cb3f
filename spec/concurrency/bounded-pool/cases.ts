/** Worked cases for `bounded-pool`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/concurrency/bounded-pool/stub.ts";

export function valueCases({ mapLimit }: Pick<typeof Stub, "mapLimit">): WorkedCases {
  return {
    "the items are a promise, a list, an error, a function and repeated values": async () => {
      const items = [Promise.resolve(1), [1, 2], new Error("an item"), () => 1, null, 0, 0, ""];
      equal(
        await mapLimit(items, 2, (item, i) => item === items[i]),
        items.map(() => true),
        "whether each task gets the very item",
      );
    },
    "the results are undefined, lists, an error and null": async () => {
      const values = [undefined, [], [1, 2], new Error("a result"), null, undefined];
      const results = await mapLimit(values.keys(), 2, (i) => values[i]);
      equal(
        Array.from(results, (it, i) => it === values[i]),
        values.map(() => true),
        "whether each is the very result",
      );
    },
  };
}

export function growthCases({ mapLimit }: Pick<typeof Stub, "mapLimit">): WorkedCases {
  return {
    "with a limit of 1, the first task appends 3 to the source [1, 2]": async () => {
      const items = [1, 2];
      const results = await mapLimit(items, 1, (item) => {
        if (item === 1) items.push(3);
        return item;
      });
      equal(results, [1, 2, 3], "the results");
    },
  };
}

export function errorCases({ mapLimit }: Pick<typeof Stub, "mapLimit">): WorkedCases {
  return {
    "task 1 rejects with something that is no Error, and later task 0 with an Error": async () => {
      for (const first of ["first", 0, null]) {
        const rejects: ((error: unknown) => void)[] = [];
        const outcome = mapLimit(
          [0, 1],
          2,
          () => new Promise((_, reject) => void rejects.push(reject)),
        ).catch((error: unknown) => error);
        for (const error of [first, new Error("second")]) {
          await drainMicrotasks();
          rejects.pop()?.(error);
        }
        equal(await outcome, first, "what mapLimit rejects with");
      }
    },
  };
}

export function closingCases({ mapLimit }: Pick<typeof Stub, "mapLimit">): WorkedCases {
  return {
    "a task rejects, and the source is an iterable that makes a new iterator each time":
      async () => {
        let open = 0;
        const items = {
          *[Symbol.iterator](): Generator<number> {
            open += 1;
            try {
              yield* [1, 2, 3];
            } finally {
              open -= 1;
            }
          },
        };
        await mapLimit(items, 1, () => Promise.reject(new Error("down"))).catch(String);
        equal(open, 0, "iterators that are still open");
      },
  };
}
