import { describe, expect, test } from "vitest";
import { including } from "./including.ts";
import { ReleasedHome } from "./released-home.ts";

// These tests change nothing that another one reads, so one copy serves them all.
describe("reading what 0.5.0 stored", () => {
  const home = new ReleasedHome("0.5.0");
  const grade = (name: string): Promise<object> =>
    home.outcome("worksheet", "grade", `worksheets/${name}.md`);

  test("the plan has its answers, and what is done", async () => {
    type Plan = { days: { items: object[] }[] };
    const plan = await home.ask<Plan>("plan");
    expect(plan).toMatchObject({
      start: "2026-12-31",
      length: 15,
      interview: "2027-01-15",
      level: "senior",
      minutes: 60,
      hasCodingRound: true,
      language: "python",
    });
    expect(plan.days.flatMap(({ items }) => items)).toEqual(
      including(
        { kind: "lesson", slug: "interview", state: "done" },
        { kind: "worksheet", slug: "url-shortener", state: "done" },
        { kind: "kata", slug: "lru-cache", state: "done" },
        { kind: "drills" },
      ),
    );
  });

  test("drills, a walk-through, two rounds and a Python attempt count", async () => {
    expect(await home.ask("status")).toMatchObject({
      drills: 4,
      walkThroughs: 1,
      designRounds: [100, 57],
      solved: 1,
    });
    const grades = [0, 100].map((points) => ({ points, language: "python" }));
    expect(await home.ask("history")).toMatchObject({
      katas: including({
        kata: "lru-cache",
        attempts: [expect.objectContaining({ hints: 1, grades: including(...grades) })],
      }),
      mocks: [
        { level: "senior", edition: 2, points: 100 },
        { level: "mid", edition: 2, points: 57, isAbandoned: true },
      ],
    });
  });

  test("a first design, a drill, self-ratings and a friend's ticks are evidence", async () => {
    type Skill = { evidence: object[] };
    const evidenceOf = async (skill: string) =>
      (await home.ask<Skill>("status", "--skill", skill)).evidence;
    expect(await evidenceOf("bottlenecks")).toEqual(including({ source: "designs" }));
    expect(await evidenceOf("queues")).toMatchObject([
      { origin: { id: "url-shortener/25bb13" }, score: 0 },
    ]);
    expect(await evidenceOf("races")).toEqual(
      including({ source: "followUps", score: 0.5 }, { source: "friends", score: 0.5 }),
    );
  });

  test("finished rounds keep their ratings, and one is still open", async () => {
    expect(await home.ask("mock", "--report", "mocks/20261231-0207-design")).toMatchObject({
      debrief: {
        design: { figure: { count: 100 } },
        discussion: [{ made: [0, 1] }, { made: [0] }],
      },
    });
    expect(await home.ask("mock", "--report", "mocks/20261231-0210-design")).toMatchObject({
      debrief: { design: { figure: { count: 57 } }, opinions: [expect.anything()] },
    });
    expect(await home.outcome("mock")).toMatchObject({
      code: 0,
      state: "open",
      task: "rate-limiter",
      startedAt: "2026-12-31T02:17:21.377Z",
    });
  });

  test("finished worksheets open whole, and too few servers for a hot key are found", async () => {
    const whole = {
      problems: [],
      parsed: { rows: { filled: 5 } },
      design: {
        requests: { traced: 4 },
        boxes: including({ name: "Web servers" }, { name: "URL store" }, { name: "Clicks DB" }),
      },
    };
    expect(await grade("url-shortener")).toMatchObject(whole);
    const small = await grade("url-shortener-small");
    expect(small).toMatchObject(whole);
    expect(small).toMatchObject({ design: { missedGates: expect.arrayContaining(["hotKey"]) } });
  });

  test("an unfinished worksheet keeps its boxes, and has open questions", async () => {
    expect(await grade("rate-limiter")).toMatchObject({
      problems: [],
      design: {
        boxes: including({ name: "Gateway" }, { name: "Counters" }, { name: "Rules DB" }),
        questions: expect.arrayContaining([expect.anything()]),
      },
    });
  });

  test("a pack without katas has its task, lesson and rated card", async () => {
    const counts = { walkThroughs: 1, flawDrills: 2, lessons: 1, cards: 2 };
    expect(await home.ask("pack", "list")).toMatchObject({
      packs: [{ problem: null, designTasks: ["pastebin"], counts }],
    });
    expect(await home.ask("practice", "cards", "--chapter", "acme:basics")).toMatchObject({
      cards: including({ id: "acme:basics/why-only-forward", due: expect.any(String) }),
    });
    expect(await grade("pastebin")).toMatchObject({ system: "pastebin", problems: [] });
  });

  test("the group, a share of version 2 and a class's sheets open", async () => {
    expect(await home.outcome("group", "compare")).toMatchObject({ members: ["ada (you)", "bob"] });
    expect(await home.outcome("group", "compare", "../Downloads/ada.kata.json")).toMatchObject({
      katas: [{ kata: "lru-cache", standings: [{ grade: { points: 100, language: "python" } }] }],
      designs: including({ system: "rate-limiter" }, { system: "url-shortener" }),
    });
    expect(await home.outcome("group", "compare", "../group")).toMatchObject({
      designs: [{ system: "url-shortener" }],
    });
    expect(await home.outcome("class", "report", "../results")).toMatchObject({
      grades: [
        { student: "ada", status: "passed", points: 100 },
        { student: "bob", status: "failed", points: 57.2 },
      ],
    });
  });
});
