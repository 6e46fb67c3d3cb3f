import type { Act, Data } from "kata/harness/system";
import type { Service } from "../../../katas/systems/twitter-service/stub.ts";
import type { Members } from "./members.ts";

export const diary: Data<Service, Members> = {
  forMs: 64_000,
  load({ world, users }) {
    world.arrivals(10, [0, 60_000], () => users.post("ann", { length: 140 }));
  },
};

export const oldAuthor: Act<Service, Members> = {
  story:
    "With data of its own: an author without followers has sent 600 posts of 140 characters. Twice, they post again and open their timeline.",
  endMs: 3_000,
  maxP99Ms: 1_000,
  maxBytesPerRequest: 25_000,
  play({ world, users }) {
    for (const via of [0, 2])
      world.after(1_000 + 400 * via, () => users.post("ann", { via, thenReads: true }));
  },
};
