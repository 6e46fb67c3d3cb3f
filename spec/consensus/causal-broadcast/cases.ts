/** More posts than the judges of a whole run can follow. */
import { equal, scenario, simulate, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/causal-broadcast/stub.ts";
import { idOf } from "./deliveries.ts";
import { post } from "./inputs.ts";

const POSTS = Array.from({ length: 900 }, (_, i) => post(`p${i + 1}`));

export function backlogCases(createNode: Parameters<typeof simulate>[1]): WorkedCases {
  return {
    "n0 makes 900 posts and n1 answers them; the first and the last are late at n2": () => {
      const story = scenario<Stub.Request>(3, { healAt: 4_000, limits: { events: 100_000 } })
        .requests(0, "n0", POSTS, { everyMs: 1 })
        .delay("n0", "n2", { byMs: 2_000 })
        .delay("n0", "n2", { nth: POSTS.length - 1, byMs: 2_000 })
        .request(1_000, "n1", post("answer"));
      const { outputs, error } = simulate(story, createNode);
      if (error !== undefined) throw error;
      const delivered = outputs.filter(({ node }) => node === "n2");
      for (const [i, { id }] of [...POSTS, post("answer")].entries()) {
        equal(idOf(delivered[i]?.out), id, `delivery ${i + 1} at n2`);
      }
    },
  };
}
