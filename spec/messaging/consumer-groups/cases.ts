/** Worked cases for `consumer-groups`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/consumer-groups/stub.ts";

export function crowdCases({
  GroupCoordinator,
}: Pick<typeof Stub, "GroupCoordinator">): WorkedCases {
  return {
    "1,100 members join, and all but the first expire together": () => {
      const clock = new VirtualClock();
      const group = new GroupCoordinator({ clock, partitions: 2, sessionMs: 100 });
      for (const i of upTo(1_100)) group.join(`m${i}`);
      clock.set(1);
      group.sync("m0");
      clock.set(100);
      equal(group.sync("m1099"), null, "sync of the last member");
      equal(group.sync("m0"), { generation: 1_101, partitions: [0, 1] }, "sync of the first");
    },
  };
}
