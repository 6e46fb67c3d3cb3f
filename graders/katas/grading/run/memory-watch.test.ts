import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { PS, tasklistKb, watchMemory } from "./memory-watch.ts";

test.skipIf(!existsSync("/bin/ps"))("ps, as used on macOS, sees memory off the heap", async () => {
  const script = "globalThis.all = Buffer.alloc(200 << 20, 1); setTimeout(() => 0, 30_000);";
  const child = spawn(process.execPath, ["--eval", script], { detached: true, stdio: "ignore" });
  watchMemory(child.pid, 150, () => child.kill("SIGKILL"), PS);
  expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
});

test.each([
  ['"node.exe","4120","Console","1","612,344 K"\r\n', 612_344],
  ['"node.exe","4120","Console","1","612.344 K"\r\n', 612_344],
  ['"node.exe","4120","Console","1","612\uFFFD344 Ko"\r\n', 612_344],
  ["INFO: No tasks are running which match the specified criteria.\r\n", 0],
])("tasklist's %j is %d KB", (row, kb) => {
  expect(tasklistKb(row)).toBe(kb);
});
