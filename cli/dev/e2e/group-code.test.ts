import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { grade, share } from "../../../graders/fixtures/sample-shares.ts";
import { SOUND, TallyFolder } from "./tally-folder.ts";
import { testWorkspace } from "./test-workspace.ts";

test("shared code opens once the kata is solved, without its control characters", async () => {
  const own = TallyFolder.withoutBudgets();
  const source = "// \u001B[2J\u009B\u202E<b>secret</b>\r\n\tend\n";
  const { file, ...content } = share(
    "bob",
    grade({ kata: "tally", attemptHash: "b".repeat(12), source }),
  );
  const text = JSON.stringify({ ...content, sharedAt: "2020-01-01T10:00:00Z" });
  writeFileSync(join(own.dir, file), text);
  const { group } = testWorkspace(own.dir);
  await group.add([{ name: file, base64: Buffer.from(text).toString("base64") }]);
  const read = (...more: string[]) =>
    own.kata(["group", "compare", file, "--code", "tally", ...more]);

  const withheld = await read();
  expect(withheld).toMatchObject({ code: 1, stdout: expect.stringContaining("not solved") });
  expect(withheld.stdout + (await read("--json")).stdout).not.toContain("secret");
  expect(await group.code({ kata: "tally" })).toEqual({ isSolved: false, entries: [] });

  await own.graded(SOUND);
  const code = "// [2J\uFFFD<b>secret</b>\n\tend\n";
  expect(await read()).toMatchObject({
    code: 0,
    stdout: "bob reports 100 points\n\n  // [2J\uFFFD<b>secret</b>\n  \tend\n",
  });
  expect((await group.code({ kata: "tally" })).entries).toMatchObject([{ member: "bob", code }]);
});
