/** Judges `route-eta` by the rules in katas/geo/route-eta/README.md. */
import { arg, awkward, call, defineSpec, equal, scripts, system, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/geo/route-eta/stub.ts";
import { trafficCases } from "./cases.ts";
import { referee } from "./referee.ts";

const node = arg.key(["a", "b", "c", "d", "e"]);
const sources = arg.oneOf(
  [
    ["b", "a"],
    ["e", "d", "c", "b", "a"],
    ["c", "a", "c"],
  ],
  [[], ["", "B"]],
);
const mixed = scripts<object>({
  writes: {
    setRoad: [
      9,
      node,
      node,
      arg.wide(arg.oneOf([1, 10, 2, 3, 25, 8, Infinity], [2 ** 32]), awkward.timeMs(1, 2 ** 32)),
    ],
  },
  reads: { route: [3, node, node], nearestByTime: [3, node, sources, arg.oneOf([2, 1, 5], [1e6])] },
  maxSteps: 60,
  maxSize: 300,
});

defineSpec<typeof Stub>("route-eta", ({ RoadGraph }, check) => {
  const graph = system(
    { RoadGraph },
    (it, _setup: object) => {
      const made = new it.RoadGraph();
      return withSteps(made, {
        nearestByTime: (target: string, from: string[], k: number) =>
          made.nearestByTime(target, [...from], k),
      });
    },
    { ignores: ["setRoad"] },
  );
  const judged = graph.refereedBy(referee);

  check.referee(
    "fastest-route",
    {
      claim: "a route is the fastest along the roads as they are now",
      rule: [1, 2],
      points: 40,
      runs: 100,
      cases: trafficCases({ RoadGraph }),
    },
    mixed.only("setRoad", "route"),
    judged,
  );

  check.referee(
    "matches-model",
    {
      claim: "routes and nearest sources agree with a search of all roads",
      rule: [1, 2, 3],
      points: 45,
    },
    mixed,
    judged,
  );

  check.vector(
    "long-route",
    { claim: "a route may have thousands of roads", rule: [2, 3], points: 5 },
    [{ roads: 20_000, travelMs: 2 ** 32 - 1 }],
    ({ roads, travelMs }) => {
      const highway = new RoadGraph();
      const exits = Array.from({ length: roads }, (_, i) => `${i + 1}`);
      exits.forEach((exit, i) => {
        highway.setRoad(exit, `${i}`, travelMs);
        highway.setRoad(`${i}`, exit, travelMs);
      });
      const route = highway.route(`${roads}`, "0");
      equal(route?.durationMs, roads * travelMs, "the duration from end to end");
      equal(route?.nodes.length, roads + 1, "the number of nodes");
      equal(
        highway.nearestByTime("0", exits.slice(0, 1_100), 1_100).length,
        1_100,
        "the number of 1,100 sources found",
      );
    },
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad time or k is a RangeError and changes nothing",
      rule: 5,
      points: 5,
      polish: true,
    },
    {
      given: () => new RoadGraph(),
      unchanged: (made) => made.route("a", "b"),
      RangeError: [0, -1, 1.5, Number.NaN].flatMap((bad) => [
        call("setRoad", "a", "b", bad),
        call("nearestByTime", "a", ["b"], bad),
      ]),
    },
  );

  check.vector(
    "keeps-sources",
    { claim: "the list of sources is left as it was", rule: 6, points: 2, polish: true },
    [["c", "a", "b"]],
    (list) => {
      const given = [...list];
      new RoadGraph().nearestByTime("a", given, 2);
      equal(given, list, "the sources after the call");
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only setRoad changes a graph", rule: 6, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    graph,
  );
});
