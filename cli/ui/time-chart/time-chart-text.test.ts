import { expect, test, vi } from "vitest";
import type { ChartSeries } from "../../../graders/model/time-chart.ts";
import { createStyle } from "../text/style.ts";
import { timeChartLines } from "./time-chart-text.ts";

function series(role: ChartSeries["role"], values: number[]): ChartSeries {
  return { role, points: values.map((value, at) => [at * 60_000, value]) };
}

function draw(width: number, ...all: ChartSeries[]) {
  return timeChartLines(
    [{ title: "replicas", isOnOff: false, series: all }],
    createStyle(false),
    width,
  );
}

const flapping = [series("yours", [0, 7, 2, 7, 2]), series("expected", [0, 7, 7, 7, 2])];

test("the rows share a scale, and differences are marked", () => {
  expect(draw(42, ...flapping)).toEqual([
    "  replicas   ▁▁▁▁████▃▃▃▃████▃▃▃▃ 0 to 7",
    "    expected ▁▁▁▁████████████▃▃▃▃ 0 to 7",
    "    differs          ^^^^",
    "             0 min          4 min",
  ]);
});

test("a long series fits the width, and keeps a single spike", () => {
  const [row] = draw(
    60,
    series(
      "given",
      Array.from({ length: 500 }, (_, at) => (at === 251 ? 9 : 0)),
    ),
  );
  expect(row).toMatch(/ ▁+█▁+ 0 to 9$/);
  expect(row).toHaveLength(60);
});

test("plain output lists the changes", () => {
  vi.stubEnv("KATA_PLAIN", "1");
  expect(draw(80, ...flapping)[1]).toBe("  expected: 0 at 0 min, 7 at 1 min, 2 at 4 min");
});
