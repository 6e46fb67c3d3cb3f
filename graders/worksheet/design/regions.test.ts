import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../content/catalog/paths.ts";
import { faultsOf, stepsOf } from "../../fixtures/design-sheet.ts";
import { assumptionValues } from "../definition/assumption-values.ts";
import { DesignTask } from "../definition/design-parts.ts";
import { loadSystem } from "../definition/load-system.ts";
import { parseDesignFile } from "../document/parse-worksheet.ts";
import { judgeDesign } from "./judge-design.ts";
import { calculateOurs } from "./our-design.ts";
import { subjectFor } from "./subject-for.ts";
import { whatIf } from "./what-if.ts";

const system = loadSystem(PACKAGE_ROOT, "url-shortener");

/** Three regions, 100 ms apart, with 3,000 writes and 27,000 reads a second. */
function subjectOf(
  { api = "all", db = "all", machines = 4, write = "", read = "" },
  promises: object | null = {},
) {
  const answer = [
    "## Boxes",
    `| API | service | ${machines} | | | | ${api} |`,
    `| DB | sql | | 1 | 3 | | ${db} |`,
    "## Requests",
    "### put",
    "```",
    "Client->>API: put",
    `API->>DB: write rows if free (${write})`,
    "```",
    "### get",
    "```",
    "Client->>API: get",
    `API->>DB: read rows (${read})`,
    "```",
  ].join("\n");
  const request = { label: "A request", task: "Do it.", maxLatency: "second" };
  const task = DesignTask.parse({
    peak: 1,
    ...(promises && { regions: { count: 3, roundTrip: "100 * ms", ...promises } }),
    data: { rows: { label: "a row", size: "B", total: "TB", writtenBy: ["put"] } },
    requests: {
      put: { ...request, rate: "3000 / second", ways: [{ "write rows": 1 }], contested: ["rows"] },
      get: { ...request, rate: "27000 / second", ways: [{ "read rows": 1 }] },
    },
    questions: {},
    answer,
  });
  return subjectFor(system, task, assumptionValues(system, {}));
}

function judged(...args: Parameters<typeof subjectOf>) {
  const subject = subjectOf(...args);
  return judgeDesign(subject, parseDesignFile(subject.task.answer));
}

test("reads spread over the regions, and each gets every write and a bill", () => {
  const [api, db] = judged({}).boxes;
  expect(api!.use).toBeCloseTo((10_000 + 10_000 / 20) / (4 * 5_000));
  expect(db!.use).toBeCloseTo(9_000 / (3 * 30_000) + 3_000 / 10_000);
  expect(db!.dollars).toBe(3 * 3 * (1_500 + 100));
});

test.each([{ read: "leader" }, { api: "1" }])("with %o, one region gets all reads", (design) => {
  expect(judged(design).boxes[1]!.use).toBeCloseTo(27_000 / (3 * 30_000) + 3_000 / 10_000);
});

test.each([
  [{}, [], 0],
  [{ write: "LOCAL_QUORUM, async, multi-leader" }, [], 0],
  [{ db: "2" }, [], 1],
  [{ api: "1", db: "1" }, [], 1],
  [{ write: "Raft" }, [], 1],
  [{ write: "leader, quorum" }, [], 2],
  [{ write: "home region" }, [], 1],
  [{ write: "leader in the home region" }, ["rows"], 0],
  [{ api: "1", write: "home region" }, ["rows"], 2],
])("%o, with the user data %o, takes %i round trips", (design, userData, trips) => {
  // Within a region, it takes between 50 and 100 ms.
  expect(Math.floor(judged(design, { userData }).paths[0]!.latencyMs! / 100)).toBe(trips);
});

test("the report says how a step was read", () => {
  expect(stepsOf(judged({ write: "primary, sync" }), "put")[1]).toBe(
    "API writes rows to DB (at the one leader, by quorum, two round trips between regions)",
  );
});

describe("a region dies", () => {
  test.each([
    [{}, {}, /^$/],
    [{ api: "" }, {}, /API runs in only one region, so `put` stops/],
    [{ api: "" }, { mayStop: ["put", "get"] }, /^$/],
    [{ db: "1" }, {}, /rows are lost/],
    [{ db: "2", write: "quorum" }, {}, /no majority/],
    [{ write: "leader" }, { losesNoWrite: ["rows"] }, /the last writes are lost/],
    [{ write: "quorum" }, { losesNoWrite: ["rows"] }, /^$/],
    [{ machines: 3 }, {}, /API is at 105%/],
  ])("%o, given %o", (design, promises, fault) => {
    expect(faultsOf(judged(design, promises), "region").join()).toMatch(fault);
  });

  test("on the whiteboard", () => {
    const calculation = calculateOurs(subjectOf({ db: "2", write: "quorum" }));
    const { boxes, paths } = whatIf(calculation, { isRegionLost: true });
    expect(paths.map(({ stoppedBy }) => stoppedBy)).toEqual(["DB", undefined]);
    expect(boxes[0]!.use).toBeCloseTo((15_000 + 15_000 / 20) / (4 * 5_000));
  });
});

test.each([
  ["", "", /decides alone/],
  ["quorum", "", /must see the latest/],
  ["leader", "quorum", /must see the latest/],
  ["leader", "home region", /must see the latest/],
  ["quorum", "quorum", /^$/],
  ["home region, quorum", "home region", /^$/],
])('a region lags behind a write "%s" and a read "%s"', (write, read, fault) => {
  const verdict = judged({ write, read }, { readsLatest: { get: ["rows"] } });
  expect(faultsOf(verdict, "regionLag").join()).toMatch(fault);
});

test("too many regions are a problem, unless the task has none", () => {
  expect(judged({ db: "9" }).problems[0]!.text).toContain("a number from 1 to 3, or all");
  expect(judged({ db: "9" }, null)).toEqual(judged({ db: "" }, null));
});
