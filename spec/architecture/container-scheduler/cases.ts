/** Worked cases of `container-scheduler`, for inputs that are too large or too rare to draw. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/architecture/container-scheduler/stub.ts";

export function crowdCases({ Cluster }: Pick<typeof Stub, "Cluster">): WorkedCases {
  return {
    "the last of 1,100 nodes is the smallest": () => {
      const cluster = new Cluster();
      for (const i of upTo(1_100)) cluster.addNode(`n${i}`, { cpuMilli: 1_100 - i, memMiB: 1 });
      cluster.submit("a", { cpuMilli: 1, memMiB: 1 });
      equal(cluster.schedule(), [{ podId: "a", nodeId: "n1099" }], "schedule()");
    },
  };
}

export function queueCases({ Cluster }: Pick<typeof Stub, "Cluster">): WorkedCases {
  return {
    "1,100 pods that fit nowhere wait ahead of 1,100 that fit": () => {
      const cluster = new Cluster();
      cluster.addNode("x", { cpuMilli: 1_100, memMiB: 1_100 });
      for (const i of upTo(2_200))
        cluster.submit(`p${i}`, { cpuMilli: 1, memMiB: i < 1_100 ? 2_000 : 1 });
      equal(cluster.schedule().length, 1_100, "the number of placements");
    },
  };
}
