import { describe, expect, test } from "vitest";
import { type Changes, findingsAt, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { SHEET, answered, judge } from "../../../fixtures/whole-shortener.ts";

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
    expect(lostPoints(withServers(120))).toBeCloseTo(10, 6);
    expect(judge(withServers(120)).missedGates).toEqual([]);
    expect(judge(withServers(400)).missedGates).toEqual(["cost"]);
  });

  test("a box that no request uses is asked about, and costs ten points if it is only a spare", () => {
    const sheet = withRow("| CDN | cdn | | | | |");
    expect(judge(sheet).missedGates).toEqual(["cost"]);
    expect(lostPoints(answered(sheet, "ask-unconnected-box", "spare"))).toBeCloseTo(10, 6);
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
    expect(lostPoints(answered(sheet, "ask-unread-store", "spare"))).toBeCloseTo(10, 6);
  });

  test("two services that only forward cost points, and one does not", () => {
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
    expect([through(["A"]), through(["A", "B"])]).toEqual([[], ["boxes-only-forward"]]);
  });

  test("a worker that only copies one queue into another costs points", () => {
    const copied = withRow("| Mirror | worker | | | | |\n| Second | queue | | | | |").replace(
      "Kafka-)Counter: deliver",
      "Kafka-)Mirror: deliver\nMirror-)Second: send\nSecond-)Counter: deliver",
    );
    expect(findingsAt(judge(copied), "cost")).toMatchObject([{ rule: "queue-only-copied" }]);
  });
});
