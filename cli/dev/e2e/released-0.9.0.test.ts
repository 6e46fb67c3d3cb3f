import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { interviewFolder } from "../../../graders/rounds/design/interview-folder.ts";
import { readClockMs, readSessionLog } from "../../../graders/rounds/index.ts";
import { readDrillAnswers } from "../../../graders/study/drills/drill-log.ts";
import { readMissedPoints } from "../../../graders/study/night-before/missed-points.ts";
import { readDesignLog } from "../../../graders/study/skills/first-designs/design-log.ts";
import { createContext } from "../../context.ts";
import { openConnection } from "../../llm/connection/operations.ts";
import { DRAFTS_FILE } from "../../workspace/api/files.ts";
import { including } from "./including.ts";
import { ReleasedHome } from "./released-home.ts";
import { testWorkspace } from "./test-workspace.ts";

const RELEASE = "0.9.0";
const GRADES = [
  { student: "ada", status: "passed", points: 90 },
  { student: "bob", status: "failed", points: 55 },
];

function storedLines(home: ReleasedHome, file: string): unknown[] {
  const lines = home.read(file).trimEnd().split("\n");
  return lines.map((line): unknown => JSON.parse(line));
}

/**
 * The folders of two interviews. An assistant led the finished one over MCP. The open one is from a terminal, and has
 * stopped at a question about a starting row.
 */
function interviewsIn(home: ReleasedHome): { finished: string; open: string } {
  const folderIn = (file: string): string => home.json<{ folder: string }>(file).folder;
  return {
    finished: folderIn("practice/.kata/history.ndjson"),
    open: folderIn("practice/.kata/mock.json"),
  };
}

describe("reading what 0.9.0 stored", () => {
  const home = new ReleasedHome(RELEASE);
  const practice = join(home.dir, "practice");
  const interviews = interviewsIn(home);

  test("a worksheet in SQL and Redis keeps its pass and its points", async () => {
    expect(await home.outcome("worksheet", "grade", "url-shortener")).toMatchObject({
      code: 0,
      total: { points: 90 },
      problems: [],
    });
  });

  test("statements run with their name and starting row, and an explanation closes its test", async () => {
    expect(await home.outcome("worksheet", "grade", "ticket-booking")).toMatchObject({
      code: 0,
      total: { points: 65 },
      problems: [],
      design: {
        challenges: including(
          { id: "sameSeat", state: "passed", basis: "replayed" },
          { id: "holdEnds", state: "on-your-word" },
        ),
      },
    });
  });

  test("an own question is tested against its brief", async () => {
    const passed = (text: string) => ({
      state: "passed",
      demandedBy: expect.objectContaining({ text }),
    });
    expect(await home.outcome("worksheet", "grade", "own-calendar")).toMatchObject({
      code: 0,
      problems: [],
      design: {
        challenges: including(
          passed("one winner: bookings in Book a room, for the same :roomId and :slot"),
          passed("never lost: email in Book a room"),
          passed("Book a room: 200/s, 500 ms"),
        ),
      },
    });
  });

  test("a plan keeps the problems that the company asks", async () => {
    const { start } = home.json<{ start: string }>("practice/.kata/plan.json");
    expect(await home.ask("plan")).toMatchObject({
      start,
      length: 7,
      minutes: 90,
      level: "senior",
      problems: ["ticket-booking", "uber"],
    });
  });

  test("a solved stage stays solved", async () => {
    const stage = "the-sale-is-over";
    const file = `worksheets/walk-throughs/url-shortener/${stage}/level.md`;
    expect(await home.outcome("grade", file)).toMatchObject({ stage, isSolved: true });
  });

  test("a finished interview keeps its grade, the hardest parts and the opinion", async () => {
    expect(await home.ask("history")).toMatchObject({
      mocks: [{ level: "senior", kataVersion: RELEASE, points: 55 }],
    });
    expect(await home.ask("mock", "--report", interviews.finished)).toMatchObject({
      debrief: {
        design: { figure: { count: 55 } },
        ownFindings: ["Your hardest parts cover 2 of our 6 challenges."],
        workOn: including({ kind: "false-claim", title: expect.stringContaining("Redis never") }),
      },
    });
  });

  test.for(["finished", "open"] as const)(
    "the log of the %s interview opens with every event and field",
    (which) => {
      const file = join("practice", interviews[which], "session.jsonl");
      expect(readSessionLog(join(home.dir, file))).toMatchObject(storedLines(home, file));
    },
  );

  test("an open interview keeps its clock", () => {
    const { atMs } = home.json<{ atMs: number }>(join("practice", interviews.open, "clock.json"));
    expect(atMs).toBeGreaterThan(0);
    expect(readClockMs(interviewFolder(join(practice, interviews.open)))).toBe(atMs);
  });

  test("the answers of Defend keep their ratings, and a weak one its question and missed points", async () => {
    const question = expect.stringContaining("You keep `bookings` in Rooms.");
    expect(readDrillAnswers(process, practice)).toMatchObject([
      { system: "url-shortener", score: 0 },
      { system: "url-shortener", score: 1 },
      { score: 0, card: { systemTitle: "Calendar", level: "staff", question } },
    ]);
    expect(await readMissedPoints(createContext(process), practice)).toMatchObject([
      { question, points: { length: 3 } },
      { question: "Do you redirect with 301 or 302?", points: { length: 1 } },
    ]);
  });

  test("the workspace serves the drafts, with a typed answer, a hint and the second opinion", async () => {
    const text = await testWorkspace(practice).files.read({ path: DRAFTS_FILE });
    expect(JSON.parse(text ?? "")).toMatchObject({
      drafts: {
        "defend-answer:url-shortener::Do you redirect with 301 or 302?": "I am not sure.",
        "level-hints:url-shortener:the-sale-is-over": "1",
        "opinion:url-shortener:": expect.stringContaining("Counter dies between two writes."),
      },
    });
  });

  test("the model keeps its settings and that day's tokens, but not its key", async () => {
    const env = { XDG_STATE_HOME: join(home.dir, ".local/state") };
    const { day } = home.json<{ day: string }>(".local/state/kata/model/usage.json");
    const now = (): Date => new Date(`${day}T12:00`);
    const { operations } = openConnection({ ...createContext(process), env, now });
    expect(await operations.settings()).toMatchObject({
      provider: "compatible",
      address: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/v1$/),
      model: "small",
      keyPlace: "forgotten",
    });
    expect(await operations.usage()).toMatchObject({ input: 4000, output: 200 });
  });

  test("a pack's design problem is sound, and keeps the inputs of its scenario", async () => {
    expect(await home.ask("pack", "list")).toMatchObject({
      packs: [{ problem: null, designTasks: ["pastebin"], skippedTasks: [] }],
    });
    expect((await home.kata("--pack", "../acme", "author", "verify", "acme")).code).toBe(0);
    const { stdout } = await home.kata("worksheet", "pastebin", "--out", "-");
    expect(stdout).toContain(":idempotencyKey");
  });

  test("a group keeps its design, and the version that graded its interview", async () => {
    expect(await home.ask("group", "compare", "../group")).toMatchObject({
      designs: [{ system: "ticket-booking", standings: [{ member: "ada", passes: true }] }],
      mocks: [{ standings: [{ member: "ada", points: 55, kataVersion: RELEASE }] }],
    });
  });
});

test("a pass of 0.9.0 still counts once its worksheet fails", async () => {
  const home = new ReleasedHome(RELEASE);
  home.edit("practice/worksheets/url-shortener.md", " and try another ID on a duplicate", "");
  const { designs } = await testWorkspace(join(home.dir, "practice")).progress.overview();
  expect(designs).toEqual(including({ system: "url-shortener", holdsUp: false, hasPassed: true }));
});

test("the first designs of 0.9.0 open with every line and field", () => {
  const home = new ReleasedHome(RELEASE);
  const stored = storedLines(home, "practice/.kata/first-designs.ndjson");
  const events = readDesignLog(process, join(home.dir, "practice"));
  const lines = events.map((event) => ({ version: 1, ...event, at: event.at.toISOString() }));
  expect(lines).toMatchObject(stored);
});

test("a class of 0.9.0 keeps its grades, also when it is graded again", async () => {
  const home = new ReleasedHome(RELEASE);
  const kept = { grades: GRADES };
  expect(await home.outcome("class", "report", "../results")).toMatchObject(kept);
  const again = "class grade ../submissions --designs url-shortener --out ../results".split(" ");
  expect(await home.outcome(...again)).toMatchObject(kept);
});

test("an open interview of 0.9.0 ends with its answer about a name", async () => {
  const home = new ReleasedHome(RELEASE);
  const { open } = interviewsIn(home);
  expect(await home.outcome("mock")).toMatchObject({ state: "open", level: "mid", folder: open });
  expect((await home.kata("mock", "--done")).code).toBe(0);
  expect(home.read(join("practice", open, "worksheet.md"))).toContain("let :show = :eventId");
  expect(await home.ask("mock", "--report", open)).toMatchObject({
    debrief: { challenges: including({ id: "seatMap", state: "first-design" }) },
  });
});
