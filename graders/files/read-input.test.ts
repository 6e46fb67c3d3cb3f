import { execFileSync } from "node:child_process";
import { closeSync, openSync, truncateSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { readInput } from "./read-input.ts";
import { makeScratchFolder, removeScratchFolder } from "./scratch-folder.ts";

const dir = makeScratchFolder("input");
afterAll(() => removeScratchFolder(dir));

test("reads a file of exactly the limit, and refuses one byte more", () => {
  const file = join(dir, "file");
  const text = "0123456789".repeat(10_000);
  writeFileSync(file, text);
  expect(readInput(file, 100_000).toString()).toBe(text);
  truncateSync(file, 100_001);
  expect(() => readInput(file, 100_000)).toThrow("it is larger than 100 KB");
  expect(() => readInput(dir, 100_000)).toThrow("it is a folder");
});

describe.skipIf(process.platform === "win32")("files without a size", () => {
  /** Creates a named pipe. If `text` is given, a writer sends it and keeps the pipe open. */
  function pipe(name: string, text?: string): string {
    const file = join(dir, name);
    execFileSync("mkfifo", [file]);
    if (text === undefined) return file;
    const writer = openSync(file, "r+");
    writeSync(writer, text);
    onTestFinished(() => closeSync(writer));
    return file;
  }

  test("a device is refused, and a pipe without a writer is empty", () => {
    expect(() => readInput("/dev/zero", 1000)).toThrow("it is not a regular file");
    expect(readInput(pipe("no-writer"), 1000)).toHaveLength(0);
  });

  test("a pipe has the same limit as a file", () => {
    expect(() => readInput(pipe("full", "x".repeat(1001)), 1000)).toThrow("larger than 1 KB");
  });

  test("a pipe that stays open times out", () => {
    const file = pipe("open", "x");
    const sleep = vi.spyOn(Atomics, "wait").mockReturnValue("timed-out");
    onTestFinished(() => sleep.mockRestore());
    expect(() => readInput(file, 1000)).toThrow("did not end within 10 s");
  });
});
