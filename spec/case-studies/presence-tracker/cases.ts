/** Worked cases for `presence-tracker`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/presence-tracker/stub.ts";

export function listenerCases({
  PresenceTracker,
}: Pick<typeof Stub, "PresenceTracker">): WorkedCases {
  return {
    "w1, w2, w1 and w3 subscribe with the functions f, g, f and f; then the first unsubscribe is called":
      () => {
        const scheduler = new VirtualScheduler();
        const tracker = new PresenceTracker({ scheduler, ttlMs: 10, graceMs: 5 });
        const heard: string[] = [];
        const f = (): void => void heard.push("f");
        const unsubscribe = tracker.subscribe("w1", "ana", f);
        tracker.subscribe("w2", "ana", () => void heard.push("g"));
        for (const watcher of ["w1", "w3"]) tracker.subscribe(watcher, "ana", f);
        unsubscribe();
        tracker.heartbeat("ana", "phone");
        scheduler.advanceSync(0);
        equal(heard, ["g", "f", "f"], "the calls when ana goes online");
      },
  };
}

export function crowdCases({ PresenceTracker }: Pick<typeof Stub, "PresenceTracker">): WorkedCases {
  return {
    "12,000 users go online and expire at once, and all watch the last of them": () => {
      const scheduler = new VirtualScheduler();
      const tracker = new PresenceTracker({ scheduler, ttlMs: 10, graceMs: 5 });
      let calls = 0;
      for (const i of upTo(12_000)) {
        tracker.subscribe(`u${i}`, "u11999", () => void (calls += 1));
        tracker.heartbeat(`u${i}`, "phone");
      }
      scheduler.advanceSync(0);
      equal([calls, tracker.onlineCount()], [12_000, 12_000], "notifications and online users");
      scheduler.advanceSync(15);
      equal(
        [calls, tracker.onlineCount()],
        [24_000, 0],
        "notifications and online users at the deadline",
      );
      equal(tracker.get("u0").lastSeen, 0, "lastSeen of the first user");
    },
  };
}
