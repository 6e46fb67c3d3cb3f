import { readdirSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { readAnswers } from "../../../graders/rounds/lifecycle/follow-up-answers.ts";
import { askFollowUps } from "../../terminal/commands/practice/mock/follow-ups.ts";
import type { CliContext } from "../../context.ts";
import type { LineSource } from "../../terminal/io/line-source.ts";
import { Candidate } from "./candidate.ts";
import { awkwardFolder } from "./run-cli.ts";
import { SOUND } from "./tally-folder.ts";
import { toysWithoutBudgets } from "./untimed-toys.ts";

let user: Candidate;
beforeEach(() => {
  user = new Candidate();
});

async function holdRound(candidate: Candidate, minutes: number): Promise<string> {
  candidate.root = toysWithoutBudgets();
  await candidate.kata("mock", "--task", "tally");
  candidate.write("attempts/tally/tally.ts", SOUND);
  candidate.minute = minutes;
  return await candidate.kata("mock", "--done");
}

test("the clock never cuts off; the report, the history and a group say how long it took", async () => {
  const text = (await holdRound(user, 52)).replace(/\s+/g, " ");
  expect(text).toContain("100 of 100 points in 52 of 45 minutes, 7 over");
  expect(text).toContain("When time was up, you had 0 points.");
  const [folder] = readdirSync(join(user.dir, "mocks"));
  expect(user.read(`mocks/${folder}/report.md`)).toContain("# Mock coding interview: tally");
  expect(await user.kata("history")).toMatch(/^coding +1 +52 +100$/m);
  expect(await user.kata("mock", "--done")).toContain("No mock interview");

  const group = join(awkwardFolder(), "group");
  const faster = new Candidate();
  await holdRound(faster, 20);
  await user.kata("group", "share", "--as", "Ada", "--to", group);
  await faster.kata("group", "share", "--as", "Bob", "--to", group);
  expect(await user.kata("group", "compare", group)).toMatch(
    /Mock coding interview: tally\n.*\n.*\n *1 +Bob +100 +0 +20 of 45\n *2 +Ada +100 +0 +52 of 45/,
  );
});

test("a task is new to the candidate and fits the format; a round goes on until it is dropped", async () => {
  const { task } = await user.json("mock");
  expect(await user.kata("mock", "--format", "levels")).toContain("still under way");
  await user.kata("mock", "--drop");
  expect((await user.json("mock"))["task"]).not.toBe(task);
  await user.kata("mock", "--drop");
  const staged = await user.json("mock", "--format", "levels");
  expect(staged).toMatchObject({ plannedMinutes: 90 });
  expect(user.read(`attempts/${String(staged["task"])}/README.md`)).toContain("Level 1 of");
});

test("a repair round draws only from unlocked katas, and is recorded once", async () => {
  user.root = toysWithoutBudgets();
  expect(await user.kata("mock", "--format", "repair")).toContain("have not solved or given up");
  user.passes("tally", 0);
  expect(await user.json("mock", "--format", "repair")).toMatchObject({ task: "tally" });

  // Two commands end the mock interview at the same time.
  const texts = await Promise.all([1, 2].map(() => user.kata("mock", "--done", "--json")));
  const [ended, ...others] = texts.filter((text) => !text.includes("No mock interview"));
  expect([JSON.parse(ended ?? ""), others]).toMatchObject([{ points: 0, seed: 1 }, []]);
  const events = user.read(".kata/history.ndjson").match(/(?<="event":")(repaired|mock)/g);
  expect(events).toEqual(["repaired", "mock"]);
});

test("a round ends with follow-ups whose answers stay locked, and is offered again a week later", async () => {
  user.passes("round-robin", 0);
  user.today = "2026-11-28";
  expect(await user.kata("status")).toContain(
    "This week's mock interview: kata mock --format coding",
  );
  await user.kata("mock", "--task", "lru-cache");
  const text = await user.kata("mock", "--done");
  expect(text).toContain("Several threads share the cache");
  expect(text).toContain("Our answers open when you solve it");
  // That mock interview had no work in it, so it does not count, and `status` still suggests one.
  expect(await user.kata("status")).toContain("kata mock --format coding");
  user.holdsMock("coding");
  user.today = "2026-12-04";
  expect(await user.kata("status")).not.toContain("kata mock");
  user.today = "2026-12-05";
  user.minute = 30;
  expect(await user.kata("status")).toContain("kata mock --format levels");
});

test.each([
  [["--format", "chess"], "one of coding, levels, repair, design"],
  [["--minutes", "50"], "one of 45, 60, 90"],
  [["--format", "levels", "--task", "lru-cache"], "lru-cache has no levels"],
  [["--format", "design"], "cannot run a design interview: it needs a terminal"],
])("mock %j is refused", async (args, why) => {
  expect(await user.kata("mock", ...args)).toContain(why);
});

test("a typed answer survives a crash at the next question, and is not asked for again", async () => {
  const ctx = {
    root: user.root,
    stdout: { write: () => true },
    columns: 80,
  } as unknown as CliContext;
  const typing = (...typed: string[]): LineSource => ({
    next: async () => typed.shift() ?? Promise.reject(new Error("killed")),
    above: () => undefined,
    close: () => undefined,
  });
  const answer = (...typed: string[]) =>
    askFollowUps(ctx, ["Why?", "How?", "When?"], user.dir, typing(...typed));
  await expect(answer("one")).rejects.toThrow("killed");
  await answer("two", "q");
  expect(readAnswers(ctx, user.dir)).toEqual([
    { question: "Why?", answer: "one" },
    { question: "How?", answer: "two" },
  ]);
});
