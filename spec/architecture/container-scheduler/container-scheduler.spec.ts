/** Judges `container-scheduler` by the rules in katas/architecture/container-scheduler/README.md. */
import fc from "fast-check";
import { arg, awkward, type Call, call, defineSpec, equal, scripts, system } from "kata/harness";
import type * as Stub from "../../../katas/architecture/container-scheduler/stub.ts";
import { crowdCases, queueCases } from "./cases.ts";
import { NaiveCluster } from "./model.ts";

interface Setup {
  nodes: Record<string, Stub.Resources>;
}

const size = (cpuMilli: number, memMiB = cpuMilli): Stub.Resources => ({ cpuMilli, memMiB });
const anySize = fc
  .tuple(awkward.count(1, 9), awkward.count(1, 9))
  .map((amounts) => size(...amounts));
const pod = arg.key();
const node = ["x", "y", "w"];
const mixed = scripts<Setup>({
  setup: {
    nodes: [
      { x: size(4) },
      { y: size(4), x: size(4) },
      { x: size(8, 4), y: size(3, 6) },
      { x: size(2 ** 40) },
    ],
  },
  writes: {
    submit: [
      7,
      pod,
      arg.wide(
        arg.oneOf([size(1), size(3, 1), size(1, 3), size(2), size(5)], [size(2 ** 40)]),
        anySize,
      ),
      arg.optional(arg.wide(["db", "web"], awkward.key())),
    ],
    schedule: [5],
    finish: [3, pod],
    addNode: [2, node, arg.wide([size(4), size(7, 3), size(6)], anySize)],
    removeNode: [2, node],
  },
  reads: {},
  historySteps: 600,
  maxSize: 300,
});
const schedule = call("schedule");
const onOneNode = (...steps: Call[]) => ({
  setup: { nodes: { x: size(4) } },
  steps: [...steps, schedule],
});

defineSpec<typeof Stub>("container-scheduler", ({ Cluster }, check) => {
  const cluster = system(
    { Cluster },
    (it, { nodes }: Setup) => {
      const made = new it.Cluster();
      for (const [id, capacity] of Object.entries(nodes)) made.addNode(id, { ...capacity });
      return made;
    },
    { ignores: ["addNode", "removeNode", "submit", "finish"] },
  );
  const likeNaive = cluster.against({ Cluster: NaiveCluster });

  check.model(
    "filters",
    {
      claim: "a pod is placed exactly if there is room and no pod of its group",
      rule: [1, 2],
      points: 25,
      cases: queueCases({ Cluster }),
    },
    mixed.only("submit", "schedule").with({
      setup: { nodes: [{ x: size(4) }] },
      stories: [size(1), size(1, 9)].map((first) =>
        onOneNode(call("submit", "a", first, "db"), call("submit", "b", size(1), "db")),
      ),
    }),
    likeNaive,
  );

  check.vector(
    "packs",
    {
      claim: "the node that ends up fullest wins",
      rule: 3,
      points: 15,
      cases: crowdCases({ Cluster }),
    },
    [
      // From Kubernetes' most_allocated_test.go, which scores them 62 to 50 and 95 to 75.
      { request: size(3000, 5000), fuller: size(4000, 10_000), emptier: size(6000, 10_000) },
      { request: size(5000, 9000), fuller: size(5000, 10_000), emptier: size(10_000, 9000) },
      // Memory decides: 25 + 100 against 50 + 25.
      { request: size(1), fuller: size(4, 1), emptier: size(2, 4) },
      // Dividing first loses a point of these exact shares.
      ...[29, 57, 58].map((percent) => ({
        request: size(percent),
        fuller: size(100),
        emptier: size(101),
      })),
    ],
    ({ request, fuller, emptier }) => {
      const made = new Cluster();
      made.addNode("emptier", { ...emptier });
      made.addNode("fuller", { ...fuller });
      made.submit("a", { ...request });
      equal(made.schedule(), [{ podId: "a", nodeId: "fuller" }], "schedule()");
    },
  );

  const running = [
    call("submit", "a", size(3), "db"),
    schedule,
    call("submit", "b", size(3), "db"),
  ];
  const replaceNode = [call("removeNode", "x"), call("addNode", "x", size(4))];

  check.model(
    "gives-back",
    {
      claim: "a finished pod frees what it held, and a lost node's pods queue up again",
      rule: [4, 5],
      points: 25,
    },
    mixed.with({
      setup: { nodes: [{ x: size(4) }] },
      writes: { submit: [7, pod, [size(3)]], addNode: [2, ["x"], [size(4)]] },
      stories: [
        onOneNode(...running, call("finish", "a")),
        onOneNode(...running, ...replaceNode, schedule, call("finish", "b")),
        onOneNode(...running, call("finish", "a"), call("finish", "b"), ...replaceNode),
        onOneNode(...running, call("addNode", "x", size(9))),
        onOneNode(
          call("addNode", "y", size(300)),
          ...Array.from({ length: 300 }, (_, i) => call("submit", `p${i}`, size(1))),
        ),
        // A later pod overtakes b, so it is also requeued before b.
        ...[undefined, "db"].map((group) =>
          onOneNode(
            call("submit", "a", size(1, 3)),
            call("submit", "b", size(1, 3), group),
            call("submit", "c", size(1), group),
            schedule,
            call("finish", "a"),
            schedule,
            ...replaceNode,
          ),
        ),
      ],
    }),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "placements equal those of a scheduler that recounts everything",
      rule: [1, 2, 3, 4, 5, 6],
      points: 25,
      runs: 200,
    },
    mixed,
    likeNaive,
  );

  check.refuses(
    "bad-input",
    { claim: "a bad amount is a RangeError and changes nothing", rule: 8, points: 4, polish: true },
    {
      given: () => {
        const made = new Cluster();
        made.addNode("x", size(4));
        return made;
      },
      unchanged: (made) => made.schedule(),
      RangeError: [0, 1.5, Number.NaN]
        .flatMap((bad) => [size(bad, 1), size(1, bad)])
        .flatMap((bad) => [call("submit", "a", bad), call("addNode", "y", bad)]),
    },
  );

  check.model(
    "odd-ids",
    { claim: "any string is an ID", rule: 8, points: 2, polish: true },
    mixed.with({
      hostileKeys: true,
      stories: [
        onOneNode(
          call("addNode", "__proto__", size(1)),
          call("submit", "constructor", size(1), "constructor"),
        ),
        onOneNode(call("submit", "a", size(1), ""), call("submit", "b", size(1), "")),
        onOneNode(call("addNode", "", size(9)), call("submit", "a", size(9))),
      ],
    }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a cluster", rule: 8, points: 4, runs: 20, polish: true },
    mixed.withoutSweep(),
    cluster,
  );
});
