import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import { UNSTATED_HOLD, WRONG_HOLD } from "../../../graders/fixtures/ticket-interview.ts";
import { type FriendResult, termsOf } from "../../../graders/rounds/index.ts";
import { createContext } from "../../context.ts";
import { awkwardFolder, runCli } from "../../dev/e2e/run-cli.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";
import { beginDesignRound } from "../rounds/design/design-round.ts";

const SETUP = { system: "url-shortener", level: "mid", minutes: 45 } as const;

async function endedRound(system: string = SETUP.system, text = shortenerSheet()) {
  const workspace = testWorkspace();
  const { rounds, files } = workspace;
  const { id } = await rounds.start({ ...SETUP, system, role: "friend" });
  const { sheetPath: path, events } = await rounds.read({ id });
  await files.write({ path, text, base: await files.read({ path }) });
  await rounds.log({ id, position: 1, events: [{ kind: "done", at: 40 * 60_000 }] });
  await rounds.finish({ id });
  const result: FriendResult = {
    version: 1,
    round: termsOf(events[0].setup),
    name: "Sam",
    ratings: [{ row: "depth", score: 3, note: "<img src=x>\n# no heading" }],
    answers: [{ ask: "Why a queue?", skill: "queues", heard: 1, missed: ["a"], hadHint: false }],
    wentWell: "",
    toPractice: "Estimates",
  };
  return { ...workspace, id, result, dir: join(workspace.name, "mocks", id) };
}

test("a friend's result is stored with its round, and shows in its report and on Progress", async () => {
  const { friend, rounds, id, result, dir, name } = await endedRound();
  expect((await rounds.read({ id })).state).toBe("recorded");
  expect(await friend.findRound(result.round)).toBe(id);
  await friend.saveResult({ id, result: { ...result, toPractice: "Sizes" } });
  await friend.saveResult({ id, result });
  expect(await friend.result({ id })).toEqual(result);
  const report = readFileSync(join(dir, "report.md"), "utf8");
  const [firstPage] = report.split("## In detail");
  expect(firstPage).toContain("Rated at or above the mid bar in 1 of 1 skill.");
  expect(firstPage).not.toContain("Why a queue?");
  expect(report).toContain("To practice: Estimates");
  expect(report).not.toMatch(/To practice: Sizes|(?<!\\)<img|^# no heading/m);
  const { stdout } = await runCli(name, ["status", "--skill", "queues"]);
  expect(stdout).toContain("Why a queue?");
});

test("an open test can be completed after the interview, and the recorded result stays", async () => {
  const { rounds, id, dir, name } = await endedRound("ticket-booking", UNSTATED_HOLD);
  const recorded = await rounds.report({ id });
  expect(recorded.grade.challenges?.[0]?.state).toBe("not-tested");
  expect(recorded.grade.verdict?.isMet).toBe(true);
  const file = join(dir, "worksheet.md");
  const completed = UNSTATED_HOLD.replace("write seats only if status is unchanged", WRONG_HOLD);
  writeFileSync(file, completed.replace("policy:", "start: seats(status = 'free')\n\n$&"));
  expect((await runCli(name, ["worksheet", "grade", file])).stdout).toContain("Ben overwrote");
  expect(await rounds.report({ id })).toEqual(recorded);
});

test("a result for another round is refused, and a damaged one is as good as none", async () => {
  const { friend, id, result, dir } = await endedRound();
  const round = { ...result.round, seed: result.round.seed + 1 };
  expect(await friend.findRound(round)).toBeNull();
  await expect(friend.saveResult({ id, result: { ...result, round } })).rejects.toThrow(
    "another interview",
  );
  writeFileSync(join(dir, "friend.json"), "{");
  expect(await friend.result({ id })).toBeNull();
});

test("interviewer.txt keeps up when a pair's round goes on in the app", async () => {
  const cwd = awkwardFolder();
  const ctx = { ...createContext(process), cwd };
  const { mock, interview } = await beginDesignRound(ctx, { ...SETUP, role: "pair" });
  writeFileSync(interview.folder.worksheet, shortenerSheet({ copies: "1" }));
  const events = [
    { kind: "section", id: "highLevel", at: 1 },
    { kind: "section", id: "deepDive", at: 2 },
    { kind: "follow-up", ask: "And then?", listenFor: ["this"], answer: "Then that.", at: 3 },
  ] as const;
  const id = mock.folder.replace("mocks/", "");
  const { rounds } = testWorkspace(cwd);
  await rounds.log({ id, position: 1, events });
  await rounds.log({ id, position: 1, events });
  const script = readFileSync(interview.folder.script, "utf8");
  expect(script).toContain("─> Redis: read links");
  expect(script).toMatch(/ask about their design: [^]*MySQL/);
  expect(script.match(/And then\?\n.*listen for: this\n.*answer: Then that\./g)).toHaveLength(1);
});
