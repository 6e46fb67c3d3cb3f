import fc from "fast-check";
import { expect, test } from "vitest";
import { Failure } from "../model/outcome.ts";
import { judge, meta } from "../fixtures/judge-property.ts";
import { within } from "./violation.ts";
import { withChart, type Plot } from "./with-chart.ts";

async function failureOf(play: (plot: Plot, size: number) => void) {
  const { failure } = await judge((check) =>
    check.property("loop", meta, fc.nat(100), (size) => withChart((plot) => play(plot, size))),
  );
  return Failure.parse(JSON.parse(JSON.stringify(failure)));
}

test("a failure has the chart of its shrunk input, without what is not a number", async () => {
  const { chart } = await failureOf((plot, size) => {
    plot(0, "replicas", { yours: NaN });
    plot(5, "replicas", { yours: size, limit: 10 });
    plot(5, "alert", { yours: true });
    plot(5, "latency", { yours: Infinity });
    within(size, 0, 10, "replicas");
  });
  expect(chart).toEqual([
    {
      title: "replicas",
      isOnOff: false,
      series: [
        { role: "yours", points: [[5, 11]] },
        { role: "limit", points: [[5, 10]] },
      ],
    },
    { title: "alert", isOnOff: true, series: [{ role: "yours", points: [[5, 1]] }] },
  ]);
});

test("an exception stays an exception", async () => {
  const failure = await failureOf((plot) => {
    plot(0, "replicas", { yours: 1 });
    throw new TypeError("oops");
  });
  expect(failure.actual).toBe("threw TypeError: oops");
});
