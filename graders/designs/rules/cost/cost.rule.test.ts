import { describe, expect, test } from "vitest";
import { type Changes, findingsAt, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { costsPoints, fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy, type Toy, toySheet } from "../../../fixtures/toy-design.ts";
import { answered, judge, SHEET } from "../../../fixtures/whole-shortener.ts";

const rulesAt = (slug: string, changes: Changes, check: string) =>
  findingsAt(judgeChanged(slug, changes), check).map(({ rule }) => rule);
const withRow = (row: string) => SHEET.replace("| Kafka |", `${row}\n| Kafka |`);

describe("waste", () => {
  const lostPoints = (sheet: string) => 60 * (judge(SHEET).credit - judge(sheet).credit);
  const withServers = (count: number) =>
    SHEET.replace("Web | service | 30", `Web | service | ${count}`);

  test("is judged by ratio and amount together", () => {
    // The viral link needs 25 servers.
    expect(lostPoints(withServers(58))).toBe(0);
    expect(lostPoints(SHEET.replace("MySQL | sql | | 1 | 3", "MySQL | sql | | 1 | 6"))).toBe(0);
    expect(lostPoints(withServers(120))).toBeGreaterThan(1);
    expect(judge(withServers(120)).missedGates).toEqual([]);
    expect(judge(withServers(400)).missedGates).toEqual(["cost"]);
  });

  test("a box that no request uses is asked about, and costs points if it is only a spare", () => {
    const sheet = withRow("| CDN | cdn | | | | |");
    expect(judge(sheet).missedGates).toEqual(["cost"]);
    expect(lostPoints(answered(sheet, "ask-unconnected-box", "spare"))).toBeCloseTo(1.4, 0);
    expect(judge(answered(sheet, "ask-unconnected-box", "remove")).boxes).toMatchObject(
      judge(SHEET).boxes.map(({ name }) => ({ name })),
    );
    expect(
      lostPoints(
        answered(withRow("| Login | service | | | | |"), "ask-unconnected-box", "other feature"),
      ),
    ).toBe(0);
  });

  test("a second store that nothing reads is asked about", () => {
    const sheet = withRow("| Copy | kv | | 2 | 3 | key |").replace(
      "Counter->>MySQL: write clicks",
      "$&\nCounter->>Copy: write clicks",
    );
    expect(lostPoints(answered(sheet, "ask-unread-store", "archive"))).toBe(0);
    expect(lostPoints(answered(sheet, "ask-unread-store", "coordination"))).toBe(0);
    expect(lostPoints(answered(sheet, "ask-unread-store", "spare"))).toBeCloseTo(1.4, 0);
  });

  test("data that can be rebuilt needs no reader in an archive", () => {
    const rulesFor = (kind: string) => {
      const toy = { box: `Copy | ${kind}`, put: "API->>DB: write rows\nAPI-)Copy: write index" };
      const { faults } = judgeToy(toy).checks.find(({ id }) => id === "cost")!;
      return faults.filter(({ box }) => box === "Copy").map(({ rule }) => rule);
    };
    expect(rulesFor("search")).toEqual(["ask-unread-store"]);
    expect(rulesFor("search (archive)")).toEqual([]);
    expect(rulesFor("Hive")).toEqual([]);
  });

  test("three services that only forward cost points, and two do not", () => {
    const through = (names: string[]) => {
      const calls = ["Load balancer", ...names, "Web servers"]
        .slice(1)
        .map((to, at) => `${["Load balancer", ...names][at]}->>${to}: stats`);
      const stats = [
        "Owner->>Load balancer: stats",
        ...calls,
        "Web servers->>Clicks DB: read clicks",
      ].join("\n");
      return rulesAt(
        "url-shortener",
        { boxes: names.map((name) => `| ${name} | service |`).join("\n"), requests: { stats } },
        "cost",
      );
    };
    expect([through(["A", "B"]), through(["A", "B", "C"])]).toEqual([[], ["boxes-only-forward"]]);
  });

  test("a worker between two queues may compute something, and so costs no points", () => {
    const copied = withRow("| Mirror | worker | | | | |\n| Second | queue | | | | |").replace(
      "Kafka-)Counter: deliver",
      "Kafka-)Mirror: deliver\nMirror-)Second: send\nSecond-)Counter: deliver",
    );
    expect(findingsAt(judge(copied), "cost")).toEqual([]);
  });
});

describe("a small design, where ours costs $13,900 a month", () => {
  /** Every toy leaves some of its boxes unconnected. */
  const wasteOf = (toy: Toy) =>
    findingsIn(judgeToy(toy), "cost").filter(({ rule }) => rule !== "ask-unconnected-box");

  // The reference design has nine servers at $250 each. Servers cost points once they exceed that
  // bill both threefold and by $5,000, and fail the design above twenty times.
  test.each([
    [29, []],
    [30, [costsPoints("idle-machines", { box: "API", needed: 9, wastedDollars: 5_250 })]],
    [180, [costsPoints("idle-machines")]],
    [181, [fails("idle-machines", { machines: 181 })]],
  ])("%i servers", (servers, expected) => {
    expect(wasteOf({ box: `API | service | ${servers}` })).toMatchObject(expected);
  });

  test("a large bill for disks does not hide busy machines that ours does without", () => {
    const toy = {
      rows: { total: "1000 * TB" },
      task: { work: { resize: { label: "resizes", perMachine: "10 / second", takes: "ms" } } },
      box: "Worker | worker | 170",
      put: "API->>DB: write rows\nAPI->>Worker: work resize",
    };
    // 161 more workers than ours, at $250 each.
    expect(wasteOf(toy)).toMatchObject([
      costsPoints("too-many-machines", { box: "Worker", dollarsPerMonth: 13_900 + 40_250 }),
    ]);
  });

  test("an index that is also written where nobody reads it", () => {
    const put = "API->>DB: write rows\nAPI->>Search: write index";
    const get = "API->>DB: read rows\nAPI->>Search: read index";
    expect(wasteOf({ put, get })).toEqual([]);
    const twice = `${put}\nAPI->>DB: write index`;
    const unread = (toy: Toy) => wasteOf(toy).filter(({ rule }) => rule === "data-never-read");
    const putTask = { counts: { "write index": 100 } };
    expect(unread({ put: twice, get })).toEqual([]);
    expect(unread({ put: twice, get, putTask })).toMatchObject([
      costsPoints("data-never-read", { data: "index", box: "DB" }),
    ]);
    expect(unread({ put: `${twice}\nDB-)Worker: relay`, get, putTask })).toEqual([]);
  });

  test.each([
    [["Redis", "Memcached"], []],
    [["Redis", "Memcached", "Third"], [costsPoints("too-many-caches", { data: "rows" })]],
  ])("a read through %j", (caches, expected) => {
    const get = [...caches, "DB"].map((box) => `API->>${box}: read rows`).join("\n");
    expect(wasteOf({ box: "Third | cache | | 1 | 2", get })).toMatchObject(expected);
  });
});

test.each([
  ["twitter", "| Search service | service | 600 |", { box: "Search service" }],
  [
    "twitter",
    "| Gateway | gateway | 20000 |",
    { box: "Gateway", machines: 20_000, wastedDollars: expect.closeTo(5e6, -5) },
  ],
  ["llm-inference", "| Decode pool | gpu | 1500 |", { box: "Decode pool" }],
])("%s fails with %s", (slug, boxes, params) => {
  expect(findingsIn(judgeChanged(slug, { boxes }), "cost")).toMatchObject([
    fails("idle-machines", params),
  ]);
});

test("a box may be waiting for a request that is not drawn yet", () => {
  const partial = withRow("| CDN | cdn | | | | |")
    .replace(/^set: /m, "partial: true\n$&")
    .replace("Client->>Web: remove\nWeb->>MySQL: write links", "");
  expect(findingsIn(judge(partial), "cost")).toEqual([]);
});

test("the largest waste comes first, also in a fleet that is not twice too large", () => {
  const boxes = "| Transcoder | worker | 23000 |\n| Upload service | service | 60 |";
  // The transcoders need 12,000 machines of $250.
  expect(findingsIn(judgeChanged("netflix", { boxes }), "cost")).toMatchObject([
    costsPoints("idle-machines", { box: "Transcoder", wastedDollars: 2_750_000 }),
    costsPoints("idle-machines", { box: "Upload service" }),
  ]);
});

describe("what waste costs", () => {
  const OTHERS = ["Worker", "LB", "CDN", "Redis", "Memcached", "Search", "Kafka", "Bus"];
  /** Leaves out the boxes that `put` does not use. Ours costs $13,900. */
  const costOf = (toy: Toy) => {
    const rows = toySheet(toy).split("\n");
    const isUnused = (row: string) =>
      OTHERS.some((name) => row.startsWith(`| ${name} `) && toy.put?.includes(name) !== true);
    const verdict = judgeToy(toy, rows.filter((row) => !isUnused(row)).join("\n"));
    return verdict.checks.find(({ id }) => id === "cost")!;
  };

  test("nothing in a design that is cheaper than ours", () => {
    // 37 servers and the database cost $13,750, although nine servers would do.
    expect(costOf({ box: "API | service | 37" }).faults).toEqual([]);
  });

  test("more with each machine, from next to nothing, and less than a lost zone", () => {
    const losses = [38, 39, 60, 100, 180].map(
      (servers) => costOf({ box: `API | service | ${servers}` }).lostWeight!,
    );
    // With 100 servers, the bill is $29,500, which is $15,600 more than ours.
    expect(losses[3]).toBeCloseTo(0.3 + (8.7 * 15_600) / 29_500, 2);
    expect(losses[0]).toBeLessThan(0.4);
    expect(losses).toEqual([...new Set(losses)].toSorted((a, b) => a - b));
    expect(losses.at(-1)).toBeLessThan(judgeToy({}).checks.find(({ id }) => id === "zone")!.weight);
  });

  test.each([
    [36, []],
    [37, ["idle-machines"]],
  ])("%i consumers, where nine would keep up", (workers, rules) => {
    const put = "API->>DB: write rows\nAPI-)Kafka: send\nKafka-)Worker: deliver [ack=after]";
    const { faults } = costOf({
      box: `Worker | worker | ${workers}`,
      put,
      putTask: { rate: "25000 / second" },
    });
    expect(faults.map(({ rule }) => rule)).toEqual(rules);
  });
});

test("a box that kata has sized is named for the work that it gets", () => {
  const verdict = judgeToy({
    box: "Kafka | queue",
    putTask: { counts: { send: 2_000 } },
    put: "API->>DB: write rows\nAPI-)Kafka: send",
    get: "API->>DB: read rows",
  });
  const named = findingsIn(verdict, "cost").filter(({ rule }) => rule === "too-expensive");
  expect(named).toMatchObject([{ params: { box: "Kafka", isSizedByKata: true } }]);
});
