import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { Assistant } from "./assistant.ts";
import { runCli } from "./run-cli.ts";
import { testWorkspace } from "./test-workspace.ts";

/* `Assistant.call` checks the size of each block. */

const SLOW = { timeout: 180_000 };

test("every kata's statement reaches the assistant", SLOW, async () => {
  const assistant = await Assistant.inProcess();
  for (const { slug, title } of (await testWorkspace().katas.list()).flatMap((it) => it.katas))
    expect(await assistant.call("read_kata", { kata: title })).toContain(`kata start ${slug}\``);
});

test("every round has its task in the first block", SLOW, async () => {
  for (const { title, prompt } of await testWorkspace().designs.list()) {
    const assistant = await Assistant.inProcess();
    await assistant.call("start_round", { system: title, level: "staff" });
    expect(assistant.blocks[0]).toContain(prompt);
    expect(await assistant.finish()).toContain("Now call finish_round with `rubric`");
  }
});

test("the tutor reads, grades and gives hints for an attempt in Python", SLOW, async () => {
  const assistant = await Assistant.spawn();
  const kata = "LRU cache";
  const file = "attempts/lru-cache/lru_cache.py";
  await runCli(assistant.cwd, ["start", "lru-cache", "--language", "python"]);
  expect(await assistant.call("read_kata")).toContain(`# ${file}`);
  expect(await assistant.call("take_hint", { kata })).toContain("1 of 3");
  await assistant.call("grade_kata", { kata });
  expect(assistant.heard).not.toMatch(/```ts|\.ts\b|undefined/);
  copyFileSync(
    join(PACKAGE_ROOT, "solutions/caching/lru-cache/solution.py"),
    join(assistant.cwd, file),
  );
  expect(await assistant.call("grade_kata", { kata })).toMatch(/100 ?(\/|of) ?100/);
});
