/** The rules of `write-back-cache` that hold at every moment of any race. */
import { fail, holds, stringify } from "kata/harness";
import type { Moment, Referee, Request } from "kata/harness/async";
import { initialValueOf, type Setup } from "../store-backed/cache.ts";
import { keyOf, setsOf, valueOf, wasRunning, writesOf } from "../store-backed/race.ts";
import { causeOf } from "../store-backed/read-referees.ts";
import type { WriteBackRace } from "./race.ts";

type Rule = Referee<Setup, WriteBackRace>;

/** What the key started with, and the values of its sets that have resolved, oldest first. */
export function acceptedOf(moment: Moment, key: string): unknown[] {
  const sets = setsOf(moment, key).filter(({ state }) => state === "resolved");
  return [initialValueOf(key), ...sets.map(valueOf)];
}

/** The accepted values that are newer than what the cache can know to be in the store. */
function unconfirmedOf(moment: Moment, key: string): unknown[] {
  const last = writesOf(moment.calls, key).findLast(({ state }) => state === "resolved");
  const accepted = acceptedOf(moment, key);
  return accepted.slice(last === undefined ? 1 : accepted.indexOf(valueOf(last)) + 1);
}

/** A running set of another key may take the place that a read would fill. */
export function hasRoom(moment: Moment<WriteBackRace>, { capacity }: Setup): boolean {
  const isSetting = moment.requests.some((it) => it.method === "set" && wasRunning(it, moment));
  return !isSetting && moment.subject.cache.dirty < capacity;
}

export const setsAreImmediate: Rule =
  ({ capacity }) =>
  (moment) => {
    const { before, immediate } = moment.subject;
    const isWaiting = (it: Request): boolean =>
      it.method === "set" && !immediate.has(valueOf(it)) && wasRunning(it, moment);
    for (const set of moment.requested.filter(({ method }) => method === "set")) {
      const { isCached, dirty } = before.get(valueOf(set))!;
      const ahead = moment.requests.filter((it) => it.startedAt < set.startedAt && isWaiting(it));
      const mayWait = isCached
        ? ahead.some((it) => keyOf(it) === keyOf(set))
        : dirty === capacity || ahead.length > 0;
      if (mayWait) continue;
      const shows = immediate.has(valueOf(set));
      holds(shows, set.name, "peek shows its value as soon as it returns", "peek does not");
      holds(set.state === "resolved", set.name, "resolves without the store", set.status);
    }
  };

export const countsDirty: Rule = () => (moment) => {
  const { cache, keys } = moment.subject;
  const unsaved = [...keys].filter((key) => unconfirmedOf(moment, key).length > 0);
  if (cache.dirty === unsaved.length) return;
  const reasons = unsaved.map((key) => `no write of the latest ${stringify(key)} has resolved`);
  fail(
    "dirty after the last step",
    [unsaved.length, ...reasons].join("; "),
    stringify(cache.dirty),
  );
};

export const writesOnlyWhatIsNeeded: Rule = () => (moment) => {
  const { started, requests, requested } = moment;
  const hasWaited = (it: Request): boolean =>
    it.state === "pending" || (wasRunning(it, moment) && !requested.includes(it));
  for (const write of started.filter(({ port }) => port === "write")) {
    const needed = unconfirmedOf(moment, keyOf(write));
    const expected = `a value newer than the store's: ${needed.join(" or ") || "there is none"}`;
    holds(needed.includes(valueOf(write)), write.name, expected, stringify(valueOf(write)));
    const isAwaited = requests.some((it) => it.method !== "get" && hasWaited(it));
    holds(isAwaited, write.name, "is for a flush or a set that needs room", "nobody waits for it");
  }
};

export const flushStoresAll: Rule = () => (moment) => {
  const { subject, calls } = moment;
  for (const flush of moment.settled.filter(({ method }) => method === "flush")) {
    const cameBefore = (set: Request): boolean =>
      subject.immediate.has(valueOf(set))
        ? set.startedAt < flush.startedAt
        : set.state === "resolved" && set.settledAt < flush.startedAt;
    for (const key of subject.keys) {
      const [set, stored] = [setsOf(moment, key).findLast(cameBefore), subject.stored(key)];
      if (set === undefined || !subject.isOlder(stored, valueOf(set))) continue;
      const rejects = flush.state === "rejected";
      const hasFailed = writesOf(calls, key).some(
        ({ state, settledAt }) => state === "rejected" && settledAt > flush.startedAt,
      );
      holds(
        rejects && hasFailed,
        `${stringify(key)} in the store when ${flush.name} ${rejects ? "rejects" : "resolves"}`,
        `${stringify(valueOf(set))} or newer${rejects ? ", unless its write has failed" : ""}`,
        stringify(stored),
      );
    }
  }
};

export const rejectsOnlyForWrites: Rule =
  () =>
  ({ settled, calls }) => {
    for (const request of settled.filter((it) => it.method !== "get" && it.state === "rejected")) {
      if (causeOf(request, calls, "write") !== undefined) continue;
      fail(request.name, "rejects only if a write fails while it waits", request.status);
    }
  };

export const nothingLost: Rule = () => (moment) => {
  const { subject } = moment;
  for (const key of subject.keys) {
    const [cached, stored] = [subject.cache.peek(key), subject.stored(key)];
    const latest = acceptedOf(moment, key).at(-1);
    if ((cached === undefined ? stored : cached) === latest) continue;
    const set = setsOf(moment, key).findLast(({ state }) => state === "resolved");
    fail(
      `the value of ${stringify(key)} after the last step`,
      `${stringify(latest)}, ${set ? `from ${set.name}` : "because no set of it has resolved"}`,
      cached === undefined
        ? `it is not cached, and the store has ${stringify(stored)}`
        : `the cache has ${stringify(cached)}`,
    );
  }
};
