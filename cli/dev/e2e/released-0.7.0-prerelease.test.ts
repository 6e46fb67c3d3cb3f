import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { progressAfter } from "../../ui/walk-through/progress.ts";
import { readWalkThroughRecords } from "../../workspace/adapter/designs/walk-through-records.ts";
import { Assistant } from "./assistant.ts";
import { including } from "./including.ts";
import { ReleasedHome } from "./released-home.ts";

const RELEASE = "0.7.0/prerelease";

describe("reading what a prerelease of 0.7.0 stored", () => {
  const home = new ReleasedHome(RELEASE);
  const dispute = "collisions are too rare to matter";

  test.for([
    ["url-shortener", { state: "passed" }],
    ["url-shortener-race", { state: "failed", dispute, withHelp: true }],
    ["url-shortener-open", { state: "needs-answer" }],
  ] as const)("%s opens with its challenge's state and notes", async ([name, challenge]) => {
    expect(await home.outcome("worksheet", "grade", `worksheets/${name}.md`)).toMatchObject({
      problems: [],
      design: { challenges: including({ id: "sameKey", ...challenge }) },
    });
  });

  test("a beginner's plan has its answers and its days", async () => {
    expect(await home.ask("plan")).toMatchObject({
      isBeginner: true,
      start: "2027-01-02",
      interview: "2027-01-30",
      days: {
        3: { items: including({ kind: "worksheet", slug: "url-shortener", state: "done" }) },
      },
    });
  });

  test("a level is still solved", async () => {
    const stage = "the-sale-is-over";
    const record = readWalkThroughRecords(join(home.dir, "practice"))("url-shortener");
    expect(progressAfter(record.actions).stages.get(stage)).toMatchObject({ solved: "helped" });
    const file = `worksheets/walk-throughs/url-shortener/${stage}/level.md`;
    expect(await home.ask("grade", file)).toMatchObject({ stage, isSolved: true });
  });

  test("a finished mock interview keeps its points", async () => {
    expect(await home.ask("mock", "--report", "mocks/20270102-1712-design")).toMatchObject({
      debrief: { design: { figure: { count: 100 } } },
    });
  });

  test("a share keeps its design and its mock interview", async () => {
    expect(await home.ask("group", "compare", "../group")).toMatchObject({
      designs: [{ system: "url-shortener", standings: [{ member: "ada" }] }],
      mocks: [
        { title: "design round: url-shortener, edition 4", standings: [{ firstPoints: 55 }] },
      ],
    });
  });

  test("a class keeps its results", async () => {
    expect(await home.outcome("class", "report", "../results")).toMatchObject({
      grades: [
        { student: "ada", status: "passed", points: 90 },
        { student: "bob", status: "failed", points: 55 },
      ],
    });
  });
});

test("a mock interview of the prerelease goes on with its next challenge", async () => {
  const home = new ReleasedHome(RELEASE);
  const assistant = await Assistant.spawn(join(home.dir, "practice"));
  await assistant.call("start_round");
  await assistant.hear("Redis takes the repeated reads.");
  await assistant.call("next_question");
  const log = home.read("practice/mocks/20270102-1713-design/session.jsonl").trimEnd().split("\n");
  const asked = log.flatMap((line) => JSON.parse(line).probe?.entry ?? []);
  expect(asked).toEqual(["sameKey", "manyLinks", "viralLink"]);
});
