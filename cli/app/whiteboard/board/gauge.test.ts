import { expect, test } from "vitest";
import type { BoxVerdict, ReportedFinding, Scenario } from "../../../../graders/designs/index.ts";
import { gaugeAt } from "./gauge.ts";

function shown(use: number, fullness: number, fault?: object, scenario: Scenario = {}): string {
  const verdict = { size: { shards: 1, copies: 3, isStated: true }, fullness } as BoxVerdict;
  const faults = fault ? [{ box: "DB", isGate: true, ...fault } as ReportedFinding] : [];
  const gauge = gaugeAt({ name: "DB", isDown: false, use }, verdict, faults, scenario);
  return `${gauge?.level}: ${gauge?.text}`;
}

test("a box shows the limit that binds", () => {
  expect(shown(0.7, 0.1)).toBe("calm: 70%");
  expect(shown(0.12, 2.85, { rule: "box-full", check: "peak" })).toBe("over: 285% full");
  // A cache that is too small only misses more often.
  expect(shown(0.12, 2.85)).toBe("calm: 285% full");
});

test("a box does not look calm beside a finding with a higher figure", () => {
  const fault = { rule: "overloaded-without-cache", check: "coldCache" };
  expect(shown(0.66, 0, fault)).toBe("busy: 66% at peak");
  expect(shown(0.33, 0, fault, { trafficTimes: 0.5 })).toBe("busy: 33% now");
  expect(shown(0.66, 0, { rule: "hot-key", check: "hotKey" })).toBe("over: hot key");
});

test("while a key is too hot, its store says so in place of another figure", () => {
  const verdict = { size: { shards: 9, copies: 3, isStated: true }, fullness: 0 } as BoxVerdict;
  const faults = [
    { box: "DB", isGate: true, rule: "hot-key-reads", check: "hotKey" } as ReportedFinding,
  ];
  const box = { name: "DB", isDown: false, use: 1.76, keyOverload: {} as never };
  expect(gaugeAt(box, verdict, faults, { hotRequest: "feed" })?.text).toBe("hot key");
});

test("a read of all shards is not mistaken for a hot shard", () => {
  expect(shown(0.5, 0, { rule: "read-of-all-shards", check: "shardKeys" })).toBe(
    "over: scatter-gather",
  );
  expect(shown(0.5, 0, { rule: "hot-shard", check: "shardKeys" })).toBe("over: uneven shards");
});
