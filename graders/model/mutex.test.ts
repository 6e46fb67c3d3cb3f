import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { Mutex } from "./mutex.ts";

test("a task waits for the one before it, and a failure reaches only its own caller", async () => {
  const mutex = new Mutex();
  const log: string[] = [];
  const slow = mutex.runExclusive(async () => {
    await setImmediate();
    log.push("slow");
    throw new Error("broken");
  });
  const quick = mutex.runExclusive(() => log.push("quick"));
  await mutex.idle;
  expect(log).toEqual(["slow", "quick"]);
  await expect(slow).rejects.toThrow("broken");
  expect(await quick).toBe(2);
});
