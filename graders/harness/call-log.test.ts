import { expect, test } from "vitest";
import { VirtualClock } from "../kit/virtual-clock.ts";
import { CallLog } from "./call-log.ts";

class KeyCounter {
  readonly #keys: string[] = [];
  #open = () => {};
  constructor(_options?: object) {}
  get size() {
    return this.#keys.length;
  }
  add(...keys: string[]) {
    if (keys.includes("")) throw new RangeError("empty key");
    this.#keys.push(...keys);
    return { size: this.size };
  }
  take(keys: string[]) {
    this.add(...keys.splice(0));
  }
  merge(other: KeyCounter) {
    const merged = new KeyCounter();
    merged.add(...this.#keys, ...other.#keys);
    return merged;
  }
  subscribe() {
    return () => true;
  }
  async lock() {
    await new Promise<void>((resolve) => (this.#open = resolve));
    return { release() {} };
  }
  open() {
    this.#open();
  }
}

async function stepsOf(play: (subject: typeof KeyCounter) => unknown) {
  const log = new CallLog();
  const watched = log.watch({ KeyCounter });
  new watched.KeyCounter().add("of an earlier input");
  log.clear();
  await play(watched.KeyCounter);
  return log.steps();
}

test("a call shows its time, its arguments as they were, and its result, but no inner call", async () => {
  const clock = new VirtualClock();
  const steps = await stepsOf((Counter) => {
    const counter = new Counter({ limit: 1, clock, hash: () => 0 });
    counter.take(["a"]);
    clock.set(10);
    counter.add("b");
    expect(counter.size).toBe(2);
    expect(() => counter.add("")).toThrow(RangeError);
  });
  expect(steps).toEqual([
    'at 0 ms: new KeyCounter({"limit":1, "clock":[clock], "hash":[function hash]})',
    'at 0 ms: take(["a"])',
    'at 10 ms: add("b") -> {"size":2}',
    "at 10 ms: size -> 2",
    'at 10 ms: add("") -> threw RangeError: empty key',
  ]);
  expect(clock.readings).toBe(0);
});

test("several objects have names, and so has a function that a call returns", async () => {
  const steps = await stepsOf((Counter) => {
    const unsubscribe = new Counter().merge(new Counter()).subscribe();
    unsubscribe();
  });
  expect(steps).toEqual([
    "counter1 = new KeyCounter()",
    "counter2 = new KeyCounter()",
    "counter1.merge(counter2) -> counter3",
    "counter3.subscribe() -> function1",
    "function1() -> true",
  ]);
});

test("a promise shows when it settles", async () => {
  const steps = await stepsOf(async (Counter) => {
    const counter = new Counter();
    const locking = counter.lock();
    counter.open();
    (await locking).release();
    void counter.lock();
  });
  expect(steps?.slice(1)).toEqual([
    "counter1.lock() -> pending",
    "counter1.open()",
    "counter1.lock() now resolves with handle1",
    "handle1.release()",
    "counter1.lock() -> pending",
  ]);
});

test("a long log keeps its two ends", async () => {
  const steps = await stepsOf((Counter) => {
    const counter = new Counter();
    for (let i = 1; i <= 2_000; i += 1) counter.add(`k${i}`);
  });
  expect(steps).toHaveLength(12);
  expect([steps?.[0], steps?.[5], steps?.[11]]).toEqual([
    "new KeyCounter()",
    "… 1,990 more steps …",
    'add("k2000") -> {"size":2000}',
  ]);
});

test("a function keeps its name, and an error class its instances", () => {
  class CycleError extends Error {}
  const watched = new CallLog().watch({ CycleError, plan: () => 1 });
  expect(watched.plan.name).toBe("plan");
  expect(new CycleError()).toBeInstanceOf(watched.CycleError);
});
