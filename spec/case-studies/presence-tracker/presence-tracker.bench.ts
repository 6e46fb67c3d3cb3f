/** Budgets of `presence-tracker`. They include the scheduler's work for the tracker's timers. */
import { defineBench, inBatches } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/presence-tracker/stub.ts";

type Subject = typeof Stub;
const USERS = 20_000;
const SIZES = [200, 2_000, USERS];
const ids = Array.from({ length: USERS }, (_, i) => `user-${i}`);
const visitors = Array.from({ length: 2_000 }, (_, i) => `visitor-${i}`);
const listener = (): void => {};

export const bench = defineBench<Subject>("presence-tracker", {
  workloads: [
    {
      id: "heartbeats",
      rule: 11,
      what: "200 heartbeats among 20,000 online users",
      maxRatio: 30,
      setup: (subject) => heartbeats(subject, USERS),
    },
  ],
  growth: [
    {
      id: "heartbeat-grows",
      rule: 11,
      what: "a heartbeat, by number of online users",
      sizes: SIZES,
      maxExcess: 0.45,
      setup: heartbeats,
    },
    {
      id: "visit-grows",
      rule: 11,
      what: "a visit with every call but onlineCount, by number of watched online users",
      sizes: SIZES,
      maxExcess: 0.45,
      setup: (subject, size) => {
        const { scheduler, tracker } = open(subject, 1e10);
        for (const id of ids.slice(0, size)) tracker.heartbeat(id, "phone");
        for (const id of ids.slice(0, size)) tracker.subscribe("friend", id, listener);
        return inBatches(visitors, 50, (id) => {
          tracker.heartbeat(id, "phone");
          tracker.get(id);
          tracker.subscribe("friend", id, listener)();
          tracker.disconnect(id, "phone");
          scheduler.advanceSync(10);
        });
      },
    },
  ],
  memory: [
    {
      id: "offline-users",
      rule: 12,
      what: "an offline user",
      elements: USERS,
      // A map entry takes about 50 bytes. There is room for a small record, but not for an empty Map.
      maxBytes: 180,
      fill: (subject) => everyMs(subject, (tracker, id) => tracker.heartbeat(id, "phone")),
    },
    {
      id: "old-devices",
      rule: 12,
      what: "an expired device of a user who stays online",
      elements: USERS,
      maxBytes: 15,
      fill: (subject) => everyMs(subject, (tracker, id) => tracker.heartbeat("ana", id)),
    },
    {
      id: "old-subscriptions",
      rule: 12,
      what: "an ended subscription",
      elements: USERS,
      maxBytes: 15,
      fill: (subject) =>
        everyMs(subject, (tracker, id) => tracker.subscribe("ben", id, listener)()),
    },
  ],
});

function open(
  { PresenceTracker }: Subject,
  ttlMs: number,
): { scheduler: VirtualScheduler; tracker: Stub.PresenceTracker } {
  const scheduler = new VirtualScheduler();
  return { scheduler, tracker: new PresenceTracker({ scheduler, ttlMs, graceMs: 5 }) };
}

/** One user reports each millisecond, in turn, and the TTL is two such rounds. */
function heartbeats(subject: Subject, size: number): () => void {
  const { scheduler, tracker } = open(subject, 2 * size);
  const users = ids.slice(0, size);
  const beat = (id: string): void => {
    scheduler.advanceSync(1);
    tracker.heartbeat(id, "phone");
  };
  users.forEach(beat);
  return inBatches(users, 200, beat);
}

function everyMs(
  subject: Subject,
  act: (tracker: Stub.PresenceTracker, id: string) => void,
): object {
  const { scheduler, tracker } = open(subject, 5);
  for (const id of ids) {
    scheduler.advanceSync(1);
    act(tracker, id);
  }
  return tracker;
}
