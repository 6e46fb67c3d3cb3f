import { existsSync, mkdirSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { makeScratchFolder, removeScratchFolder } from "./scratch-folder.ts";
import { withLock } from "./with-lock.ts";

let dir: string;
let file: string;
beforeEach(() => {
  dir = makeScratchFolder("lock");
  file = join(dir, "state.json");
  mkdirSync(`${file}.lock`);
});
afterEach(() => {
  vi.restoreAllMocks();
  removeScratchFolder(dir);
});

test("waits until the holder is done, then holds the lock itself", () => {
  const steps: string[] = [];
  vi.spyOn(Atomics, "wait").mockImplementation(() => {
    if (steps.push("wait") === 2) rmdirSync(`${file}.lock`);
    return "timed-out";
  });
  withLock(file, () => steps.push(`locked: ${existsSync(`${file}.lock`)}`));
  expect(steps).toEqual(["wait", "wait", "locked: true"]);
});

test("takes over a dead process's lock, and releases it even after an error", () => {
  vi.spyOn(Atomics, "wait").mockReturnValue("timed-out");
  expect(() => withLock(file, () => JSON.parse("{"))).toThrow(SyntaxError);
  expect(existsSync(`${file}.lock`)).toBe(false);
});
