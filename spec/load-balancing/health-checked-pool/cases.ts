import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/health-checked-pool/stub.ts";

export function crowdCases({
  HealthCheckedPool,
}: Pick<typeof Stub, "HealthCheckedPool">): WorkedCases {
  return {
    "70,000 sessions rotate over three backends, and the first returns to a draining one": () => {
      const pool = new HealthCheckedPool({ clock: { now: () => 0 } });
      for (const id of ["a", "b", "c"]) pool.add(id);
      const picks = Array.from(upTo(awkward.PAST_CAPS.entries), (i) => pool.pick(`s${i}`));
      equal(
        picks.findIndex((id, i) => id !== picks[i % 3]),
        -1,
        "the index of a pick out of turn",
      );
      pool.drain(picks[0]!, true);
      equal(pool.pick("s0"), picks[0], "the backend of the first session");
    },
  };
}
