import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import type { SessionEvent } from "../../../graders/rounds/index.ts";
import { HAS_TERMINAL, LiveCli } from "../../dev/e2e/live-cli.ts";
import { runCli } from "../../dev/e2e/run-cli.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";

const [SHRUGGED, ANSWERED, CUT_OFF] = SHORTENER.sections
  .flatMap(({ followUps }) => followUps)
  .filter(({ shared, level }) => shared !== true && level === "mid")
  .map(({ ask, id = "" }) => ({ ask, id, listenFor: ["one", "two", "three"] }));

/** A finished round with a wrong prediction, and three follow-ups on caching. */
async function endedRound() {
  const workspace = testWorkspace();
  const { rounds, files, progress, drills, name } = workspace;
  const { id } = await rounds.start({ system: "url-shortener", level: "mid", minutes: 45 });
  const { sheetPath: path } = await rounds.read({ id });
  await files.write({ path, text: shortenerSheet(), base: await files.read({ path }) });
  const probe = { key: "coldCache@MySQL", ask: "Which box?", boxes: [], hint: "", worked: "" };
  const events = [
    { kind: "probe", probe: { ...probe, topic: "weakness" } },
    { kind: "figure", text: "", isPredicted: false, guess: "Web" },
    { kind: "follow-up", ...SHRUGGED, skill: "caching" },
    { kind: "note", text: "Not sure." },
    { kind: "follow-up", ...ANSWERED, skill: "caching" },
    { kind: "note", text: "I would cache it." },
    { kind: "follow-up", ...CUT_OFF, skill: "caching" },
    { kind: "done" },
  ].map((event) => ({ ...event, at: 1 }) as SessionEvent);
  await rounds.log({ id, position: 1, events });
  const rate = (made: number[]) => rounds.rateAnswer({ id, question: ANSWERED!.ask, made });
  await expect(rate([0])).rejects.toThrow("has not ended");
  await rounds.finish({ id });
  return {
    name,
    rate,
    report: () => readFileSync(join(name, "mocks", id, "report.md"), "utf8"),
    evidence: async () =>
      (await progress.skills()).skills
        .find(({ skill }) => skill === "caching")!
        .evidence.filter(({ source }) => source !== "designs")
        .map(({ noun, score }) => `${noun} ${score.toFixed(1)}`)
        .toSorted(),
    dueDrills: async () =>
      (await drills.session({ kind: "follow-up", system: "url-shortener" }))!.next
        .filter((it) => "due" in it && it.due !== undefined)
        .map((it) => it.id.replace("url-shortener/", ""))
        .toSorted(),
  };
}

test("a rating reaches the report, the skills and the drills, and a new one replaces it", async () => {
  const { rate, report, evidence, dueDrills } = await endedRound();
  const unanswered = [SHRUGGED!.id, CUT_OFF!.id].toSorted();
  expect(await evidence()).toEqual(["prediction 0.0"]);
  expect(await dueDrills()).toEqual(unanswered);
  await rate([1]);
  expect(report()).toContain("Self-rated: 1 of 3 key points");
  expect(await dueDrills()).toContain(ANSWERED!.id);
  await rate([0, 1, 2]);
  expect(report()).toContain("Self-rated: 3 of 3 key points");
  expect(await evidence()).toEqual(["prediction 0.0", "self-rated answer 1.0"]);
  expect(await dueDrills()).toEqual(unanswered);
  await expect(rate([-1])).rejects.toThrow("no such point");
});

test.runIf(HAS_TERMINAL)("the terminal rates the answers later", async ({ onTestFinished }) => {
  const { name } = await endedRound();
  const cli = new LiveCli(name, ["mock", "--report"], {}, "terminal");
  onTestFinished(() => cli.stop());
  await cli.read(/Challenges[^]*Enter\s+starts/);
  cli.type("\n");
  await cli.read(/Your answer\S*\s+Not sure\.[^]*q\s+quits/);
  cli.type("\n");
  await cli.read(/I would cache it\.[^]*q\s+quits/);
  cli.type("1 3\n");
  await cli.read(/You typed nothing[^]*q\s+quits/);
  cli.type("q\n");
  await cli.read(/Self-rated:\s+2\s+of\s+3/);
  expect(await cli.exitCode).toBe(0);
  const { debrief } = JSON.parse((await runCli(name, ["mock", "--report", "--json"])).stdout);
  expect(debrief.discussion[1].made).toEqual([0, 2]);
});
