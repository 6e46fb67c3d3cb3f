import fc from "fast-check";
import { expect, test } from "vitest";
import { VirtualScheduler } from "./virtual-scheduler.ts";

const drain = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test("callbacks run at their due time, with ties in scheduling order", async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(fc.nat(20), { maxLength: 12 }), async (delays) => {
      const scheduler = new VirtualScheduler(drain);
      const ran: [number, number][] = [];
      delays.forEach((delay, index) =>
        scheduler.after(delay, () => ran.push([scheduler.now(), index])),
      );
      await scheduler.advance(20);
      const expected = delays
        .map((delay, index): [number, number] => [delay, index])
        .sort((a, b) => a[0] - b[0] || a[1] - b[1]);
      expect(ran).toEqual(expected);
      expect(scheduler.now()).toBe(20);
    }),
  );
});

test("a callback due at the end runs, and one due a millisecond later waits", async () => {
  const scheduler = new VirtualScheduler(drain);
  const ran: string[] = [];
  scheduler.after(10, () => ran.push("at the end"));
  scheduler.after(11, () => ran.push("later"));
  await scheduler.advance(10);
  expect(ran).toEqual(["at the end"]);
  expect(scheduler.pending).toBe(1);
});

test("a canceled callback does not run; canceling twice or late has no effect", async () => {
  const scheduler = new VirtualScheduler(drain);
  const ran: string[] = [];
  const cancel = scheduler.after(1, () => ran.push("cancelled"));
  const late = scheduler.after(1, () => ran.push("kept"));
  cancel();
  cancel();
  await scheduler.runUntilIdle();
  late();
  expect(ran).toEqual(["kept"]);
});

test("promise chains settle before time moves on", async () => {
  const scheduler = new VirtualScheduler(drain);
  const settledAt: number[] = [];
  const chain = async (): Promise<void> => {
    for (let i = 0; i < 50; i += 1) await Promise.resolve();
    settledAt.push(scheduler.now());
  };
  scheduler.after(1, () => void chain());
  scheduler.after(2, () => undefined);
  await scheduler.runUntilIdle();
  expect(settledAt).toEqual([1]);
});

test("a timer that renews itself forever is stopped", async () => {
  const scheduler = new VirtualScheduler(drain);
  const renew = (): void => void scheduler.after(1, renew);
  renew();
  await expect(scheduler.runUntilIdle(100)).rejects.toThrow("still busy after 100 callbacks");
});

test.each([-1, 0.5, Number.NaN])("a delay of %d is a RangeError", (delay) => {
  expect(() => new VirtualScheduler(drain).after(delay, () => undefined)).toThrow(RangeError);
});

test("any mix of setting, canceling and advancing runs callbacks as a sorted list would", () => {
  const step = fc.tuple(fc.constantFrom("set", "set", "set", "cancel", "advance"), fc.nat(30));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 150, size: "max" }), (steps) => {
      const scheduler = new VirtualScheduler();
      const cancels: (() => void)[] = [];
      const ran: { id: number; dueMs: number }[] = [];
      let pending: typeof ran = [];
      for (const [kind, n] of steps) {
        if (kind === "set") {
          const id = cancels.length;
          pending.push({ id, dueMs: scheduler.now() + n });
          cancels.push(scheduler.after(n, () => ran.push({ id, dueMs: scheduler.now() })));
        } else if (kind === "cancel") {
          const id = cancels.length - 1 - n;
          cancels[id]?.();
          pending = pending.filter((timer) => timer.id !== id);
        } else {
          const endMs = scheduler.now() + (n % 4);
          scheduler.advanceSync(n % 4);
          const due = pending.filter(({ dueMs }) => dueMs <= endMs);
          expect(ran.splice(0)).toEqual(due.toSorted((a, b) => a.dueMs - b.dueMs));
          expect(scheduler.now()).toBe(endMs);
          pending = pending.filter((timer) => !due.includes(timer));
        }
        expect(scheduler.pending).toBe(pending.length);
      }
    }),
    { seed: 1 },
  );
});

test("after a stall, late callbacks run in order and time does not step back", () => {
  const scheduler = new VirtualScheduler();
  const ran: string[] = [];
  for (const ms of [2, 1, 6]) scheduler.after(ms, () => ran.push(`${ms} at ${scheduler.now()}`));
  scheduler.stall(5);
  expect([ran, scheduler.nextDueMs]).toEqual([[], 5]);
  scheduler.advanceSync(1);
  expect(ran).toEqual(["1 at 5", "2 at 5", "6 at 6"]);
});

test("advanceSync stops a timer that renews itself at once", () => {
  const scheduler = new VirtualScheduler();
  const renew = (): void => void scheduler.after(0, renew);
  renew();
  expect(() => scheduler.advanceSync(0, 100)).toThrow("100 timers ran in one step");
});

test("without a drain, advance says what to do", async () => {
  await expect(new VirtualScheduler().advance(1)).rejects.toThrow("use advanceSync");
});
