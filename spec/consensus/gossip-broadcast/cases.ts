/** The most values that rule 7 allows. */
import { equal, scenario, simulate, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/gossip-broadcast/stub.ts";

export function backlogCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "n0 takes 1,600 values while it is cut off from n1, which is read 20 s later": () => {
      const requests = Array.from({ length: 1_600 }, (_, value): Stub.Request => ({
        type: "broadcast",
        value,
      }));
      const limits = { events: 200_000, pending: 20_000, atOnce: 20_000 };
      const story = scenario<Stub.Request>(2, { profile: { base: 0 }, limits })
        .partition("n0", { forMs: 50 })
        .requests(10, "n0", requests, { client: 0 })
        .request(20_050, "n1", { type: "read" });
      const { history, error } = simulate(story, createNode, {
        options: { neighbours: { n0: ["n1"], n1: ["n0"] } },
      });
      if (error !== undefined) throw error;
      const reply = history.at(-1)?.output as { values?: number[] } | undefined;
      equal(reply?.values?.length, 1_600, "the number of values at n1");
    },
  };
}
