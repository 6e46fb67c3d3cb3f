import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withSlashes } from "../../../graders/files/canonical-path.ts";
import { makeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { frameIn } from "./attempt-pointers.ts";

test("finds the frame when the stack has another path to the attempt's file", () => {
  const real = makeScratchFolder("frames");
  const link = join(makeScratchFolder("frames"), "link");
  symlinkSync(real, link, "junction");
  const stack = `Error: no\n    at Cache.get (${withSlashes(real)}/cache.ts:7:11)`;
  expect(frameIn(join(link, "cache.ts"), stack)).toBe("at Cache.get (cache.ts:7:11)");
});
