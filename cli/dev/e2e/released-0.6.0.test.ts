import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { including } from "./including.ts";
import { HAS_TERMINAL, LiveCli } from "./live-cli.ts";
import { ReleasedHome } from "./released-home.ts";

const RELEASE = "0.6.0";

// These tests change nothing that another one reads, so one copy serves them all.
describe("reading what 0.6.0 stored", () => {
  const home = new ReleasedHome(RELEASE);
  const grade = (name: string): Promise<object> =>
    home.outcome("worksheet", "grade", `worksheets/${name}.md`);
  const forReviewer = async (sheet: string): Promise<string> =>
    (await home.kata("worksheet", sheet, "--for", "reviewer")).stdout;

  test("the plan has its answers, and the sheet from the whiteboard is done", async () => {
    const plan = await home.ask<{ days: { items: object[] }[] }>("plan");
    expect(plan).toMatchObject({
      start: "2027-01-01",
      length: 14,
      interview: "2027-01-15",
      level: "senior",
      minutes: 60,
      language: "python",
    });
    expect(plan.days.flatMap(({ items }) => items)).toEqual(
      including({ kind: "worksheet", slug: "url-shortener", state: "done" }),
    );
  });

  test("a walk-through, three rounds, a Python grade and a submitted design count", async () => {
    expect(await home.ask("status")).toMatchObject({
      walkThroughs: 1,
      designRounds: [5, 29, 56],
      solved: 1,
    });
    const grades = [expect.objectContaining({ points: 100, language: "python" })];
    expect(await home.ask("history")).toMatchObject({
      katas: including({ kata: "round-robin", attempts: [expect.objectContaining({ grades })] }),
      mocks: [
        { level: "senior", edition: 3, points: 5 },
        { level: "mid", edition: 3, points: 29 },
        { level: "senior", edition: 3, points: 56 },
      ],
    });
    type Skill = { evidence: { origin: { kind: string; system?: string } }[] };
    const { evidence } = await home.ask<Skill>("status", "--skill", "queues");
    expect(evidence.filter(({ origin }) => origin.kind === "design")).toMatchObject([
      {
        origin: { system: "pastebin" },
        trials: [{ id: "request.save queues", score: 0, rule: "needless-wait" }],
      },
    ]);
  });

  test("finished rounds keep their points, picked options and unread words", async () => {
    const debriefOf = async (time: string): Promise<object> =>
      (await home.ask<{ debrief: object }>("mock", "--report", `mocks/20270101-${time}-design`))
        .debrief;
    expect(await debriefOf("1143")).toMatchObject({ design: { figure: { count: 5 } } });
    expect(await debriefOf("1146")).toMatchObject({ design: { figure: { count: 29 } } });
    expect(await debriefOf("1152")).toMatchObject({
      design: { figure: { count: 56 } },
      discussion: [{ id: "why.decision.keySource", replies: { length: 2 } }],
    });
    expect(await forReviewer("mocks/20270101-1146-design/worksheet.md")).toContain(
      "I would keep the links in Postgres",
    );
  });

  test("finished sheets open whole, with a policy, a note and their own names", async () => {
    const wholeWith = (...names: readonly string[]): object => ({
      problems: [],
      parsed: { rows: { filled: 5 } },
      design: { requests: { traced: 2 }, boxes: including(...names.map((name) => ({ name }))) },
    });
    expect(await grade("url-shortener")).toMatchObject(wholeWith("Link service", "Postgres"));
    expect(await grade("url-shortener-typed")).toMatchObject(wholeWith("API", "DB"));
    const sheet = "worksheets/url-shortener.md";
    expect(await home.outcome("worksheet", "incident", sheet)).toMatchObject({
      incidents: { 0: { policy: { stated: { retries: "3", backoff: "1s", shed: "250ms" } } } },
    });
    expect(await forReviewer(sheet)).toContain("Shard by key: later @ 10x");
  });

  test("a sheet's collision is found and replayed, and its claim is read", async () => {
    expect(await grade("url-shortener-race")).toMatchObject({
      problems: [],
      toDo: including({ rule: "id-collision" }),
      replays: including({ challenge: "sameKey" }),
      claimed: { challenges: including({ id: "sameKey", state: "passed" }) },
      design: { challenges: including({ id: "sameKey", state: "failed" }) },
    });
  });

  test('a question with a tick at "Something else" is asked again', async () => {
    expect(await grade("url-shortener-race")).toMatchObject({
      design: { challenges: including({ id: "deadLink", state: "needs-answer" }) },
    });
  });

  test("unfinished sheets keep their questions and their new kinds of box", async () => {
    expect(await grade("url-shortener-open")).toMatchObject({
      code: 1,
      design: { questions: expect.arrayContaining([expect.anything()]) },
    });
    expect(await grade("doc-assistant")).toMatchObject({
      code: 1,
      problems: [],
      areEstimatesSkipped: true,
      design: {
        boxes: including({ name: "Index", kind: "vector" }, { name: "Usage", kind: "warehouse" }),
      },
    });
  });

  test("a pack is sound, and has its lesson's figure and card", async () => {
    expect(await home.findingsIn("acme", "--pack", "../acme")).toEqual([]);
    const counts = { walkThroughs: 1, flawDrills: 2, lessons: 1, cards: 2 };
    expect(await home.ask("pack", "list")).toMatchObject({
      packs: [{ problem: null, designTasks: ["pastebin"], counts }],
    });
    expect(await home.ask("practice", "cards")).toMatchObject({
      cards: including({ id: "acme:basics/one-number" }),
    });
    const { stdout } = await home.kata("show", "acme/basics");
    expect(stdout).toContain("Hash mod N");
    expect(stdout).toContain("When can a single number stand for all the work");
  });

  test("the pack's walk-through has its script and the logged fix, and its sheets keep their faults", async () => {
    type Stage = { id: string; fixes: object[] };
    const { stages } = await home.ask<{ stages: Stage[] }>("worksheet", "walk-through", "pastebin");
    const stage = (id: string) => stages.find((it) => it.id === id);
    const log = home.read("practice/.kata/walk-throughs.ndjson").trimEnd().split("\n");
    const tried = log.map((line) => JSON.parse(line)).find(({ kind }) => kind === "tried");
    expect(stage(tried.stage)?.fixes).toEqual(including({ id: tried.fix, outcome: "kept" }));
    expect(JSON.stringify(stage("search-down"))).toContain("Nobody can save a note.");
    expect(JSON.stringify(stage("years"))).toContain("hash-ring");
    expect(await grade("pastebin")).toMatchObject({
      design: { missedGates: expect.arrayContaining(["retry", "crash"]) },
    });
    expect(await grade("walk-throughs/pastebin/search-down/queue")).toMatchObject({
      problems: [],
      design: { missedGates: expect.arrayContaining(["crash"]) },
    });
  });

  test("a group and a class keep their designs and their results", async () => {
    const standings = ["ada", "bob"].map((member) => expect.objectContaining({ member }));
    expect(await home.outcome("group", "compare", "../group")).toMatchObject({
      designs: including({ system: "url-shortener", standings: expect.arrayContaining(standings) }),
      katas: [{ kata: "round-robin", standings: [{ grade: { pythonSpecVersion: 2 } }] }],
    });
    const results = {
      grades: [
        { student: "ada", status: "passed", points: 90 },
        { student: "bob", status: "failed", points: 54.3 },
      ],
    };
    expect(await home.outcome("class", "report", "../results")).toMatchObject(results);
    const again = ["../submissions", "--designs", "url-shortener", "--out", "../results"];
    expect(await home.outcome("class", "grade", ...again)).toMatchObject(results);
  });
});

describe("going on with what 0.6.0 stored", () => {
  const home = new ReleasedHome(RELEASE);

  test.runIf(HAS_TERMINAL)("a design round goes on with its table and its note", async () => {
    expect(await home.outcome("mock")).toMatchObject({
      code: 0,
      state: "open",
      task: "top-k",
      startedAt: "2027-01-01T11:54:01.167Z",
    });
    const folder = "mocks/20270101-1154-design";
    const cli = new LiveCli(
      join(home.dir, "practice"),
      ["mock", "--resume", folder],
      {},
      "terminal",
    );
    onTestFinished(() => cli.stop());
    cli.type("/done\n");
    expect(await cli.exitCode).toBe(0);
    expect(home.read(`practice/${folder}/worksheet.md`)).toContain(
      "views(videoId pk, minute pk, count)",
    );
    expect(home.read(`practice/${folder}/report.md`)).toContain("ask about ties");
    expect(await home.ask("history")).toMatchObject({ mocks: { 3: { kata: "top-k" } } });
  });

  test("the Python attempt still passes, and the workspace still owns its shared files", async () => {
    expect(await home.outcome("grade", "round-robin", "--no-budget")).toMatchObject({
      verdict: "passed",
      score: { points: 70 },
    });
    expect(await home.kata("group", "share", "--to", "../group")).toMatchObject({ code: 0 });
  });
});
