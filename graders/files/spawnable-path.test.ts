import { posix, win32 } from "node:path";
import { expect, test } from "vitest";
import { spawnablePath } from "./spawnable-path.ts";

const pathOf = (start: string, length: number) => start.padEnd(length, "a");

test("only a long Windows path gets a prefix", () => {
  const [short, long] = [pathOf("C:\\", 247), pathOf("C:\\", 248)];
  expect(spawnablePath(short, win32)).toBe(short);
  expect(spawnablePath(long, win32)).toBe(`\\\\?\\${long}`);
  expect(spawnablePath(pathOf("\\\\host\\share\\", 300), win32)).toMatch(/^\\\\\?\\UNC\\host/);
  expect(spawnablePath(pathOf("/", 300), posix)).toBe(pathOf("/", 300));
});
