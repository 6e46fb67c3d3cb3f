/** The `onEvict` hook of the caches that keep everything in memory. */
import { equal, stringify, upTo, type WorkedCases } from "kata/harness";

type Hook = (key: unknown, value: unknown) => void;

interface Cache {
  has(key: unknown): boolean;
  set(key: unknown, value: unknown): void;
}

class HookError extends Error {
  override readonly name = "HookError";
}

/** Adds each eviction to the answer of the step. */
export function loggingHook(
  ending: "returns" | "throws" | undefined,
  has: Cache["has"],
  log: (text: string) => void,
): Hook {
  return (key, value) => {
    log(
      `onEvict(${stringify(key)}, ${stringify(value)})${has(key) ? ", which is still there" : ""}`,
    );
    if (ending === "throws") throw new HookError();
  };
}

export function hookCases(
  create: (options: { capacity: number; onEvict: Hook }) => Cache,
): WorkedCases {
  return {
    "1,100 keys are set to the same object at capacity 1, and onEvict always throws": () => {
      const [shared, error] = [{}, new HookError()];
      const counts = { reportsOfThatObject: 0, throwsOfThatError: 0 };
      const onEvict: Hook = (_, value) => {
        if (value === shared) counts.reportsOfThatObject += 1;
        throw error;
      };
      const cache = create({ capacity: 1, onEvict });
      for (const i of upTo(1_100)) {
        try {
          cache.set(`k${i}`, shared);
        } catch (thrown) {
          if (thrown === error) counts.throwsOfThatError += 1;
        }
      }
      equal(counts, { reportsOfThatObject: 1_099, throwsOfThatError: 1_099 }, "the evictions");
    },
  };
}
