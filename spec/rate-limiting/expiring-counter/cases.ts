/** Worked cases for `expiring-counter`, at sizes that its scripts do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/expiring-counter/stub.ts";

export function crowdCases({ ExpiringCounter }: Pick<typeof Stub, "ExpiringCounter">): WorkedCases {
  return {
    "maxKeys is 70,000, that many keys are hit in the only slot, and all expire at once": () => {
      const clock = new VirtualClock();
      const counter = new ExpiringCounter({ clock, slotMs: 49, slots: 1, maxKeys: 70_000 });
      for (const i of upTo(70_000)) counter.hit(`k${i}`);
      equal(
        [counter.hit("late"), counter.keys()],
        [false, 70_000],
        '[hit("late"), keys()] at 0 ms',
      );
      clock.set(49);
      equal(
        [counter.count("k69999"), counter.hit("late"), counter.keys()],
        [0, true, 1],
        '[count("k69999"), hit("late"), keys()] at 49 ms, when the next slot begins',
      );
    },
    'maxKeys is 1, "a" is hit once in each of 10,000 slots, and all expire at once': () => {
      const clock = new VirtualClock();
      const counter = new ExpiringCounter({ clock, slotMs: 1, slots: 10_000, maxKeys: 1 });
      for (const ms of upTo(10_000)) {
        clock.set(ms);
        counter.hit("a");
      }
      for (const last of [4, 65, 1_025, 5_001, 9_999, 10_000]) {
        equal(
          [counter.count("a", last), counter.total(last)],
          [last, last],
          `count and total of the last ${last} slots`,
        );
      }
      clock.advance(10_000);
      equal([counter.hit("b"), counter.total()], [true, 1], '[hit("b"), total()] afterward');
    },
  };
}
