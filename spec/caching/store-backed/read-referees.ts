/** What a get may return, and when it may read the store. */
import { equal, fail, holds, stringify } from "kata/harness";
import type { Moment, PortCall, Referee, Request } from "kata/harness/async";
import type { Setup } from "./cache.ts";
import { keyOf, valueOf, wasRunning, type Race } from "./race.ts";

/** A value must be no older than that of any of these requests that has resolved. */
export function judgeAge(race: Race, what: string, value: unknown, known: Request[]): void {
  for (const request of known.toReversed()) {
    const isSet = request.method === "set";
    const floor = isSet ? valueOf(request) : request.outcome;
    if (request.state !== "resolved" || !race.isOlder(value, floor)) continue;
    const reason = `${request.name} had already ${isSet ? "resolved" : "returned it"}`;
    fail(what, `${stringify(floor)} or newer, because ${reason}`, stringify(value));
  }
}

/**
 * With sets in a known order, this is all that linearizability asks of a register.
 * @param valuesOf the values that a key has had so far
 */
export function neverOlder(
  valuesOf = ({ subject }: Moment<Race>, key: string): readonly unknown[] => subject.history(key),
): Referee<Setup, Race> {
  return () => (moment) => {
    for (const get of moment.settled.filter(({ method }) => method === "get")) {
      const [key, what] = [keyOf(get), `the result of ${get.name}`];
      if (get.state === "rejected") {
        const isOwn = causeOf(get, moment.calls, "read")?.args[0] === key;
        holds(isOwn, get.name, "rejects only if a read fails while it waits", get.status);
        continue;
      }
      const values = valuesOf(moment, key);
      if (!values.includes(get.outcome)) {
        fail(what, `a value that the key has had: ${stringify(values)}`, stringify(get.outcome));
      }
      const earlier = moment.requests.filter(
        (other) => keyOf(other) === key && other.settledAt < get.startedAt,
      );
      judgeAge(moment.subject, what, get.outcome, earlier);
    }
  };
}

/** The call on this port that failed, while the request was running, with the request's error. */
export function causeOf(
  { outcome, startedAt }: Request,
  calls: readonly PortCall[],
  port: string,
): PortCall | undefined {
  const call = calls.findLast((it) => it.state === "rejected" && it.outcome === outcome);
  return call?.port === port && call.settledAt > startedAt ? call : undefined;
}

/**
 * While no set of its key is running, a get hits, or shares one read whose value is then cached.
 * @param hasRoom whether the cache can take a value that it has read
 */
export function sharesReads<R extends Race>(
  hasRoom: (moment: Moment<R>, setup: Setup) => boolean = () => true,
): Referee<Setup, R> {
  return (setup) => {
    /** Running reads that no set has overlapped, with the gets that must share them. */
    const shared = new Map<PortCall, Request[]>();
    let sets: Request[] = [];
    return (moment) => {
      const { subject, requested, started, moved } = moment;
      const newSets = requested.filter(({ method }) => method === "set");
      sets = [...sets, ...newSets].filter((set) => wasRunning(set, moment));
      const isBeingSet = (key: string): boolean => sets.some((set) => keyOf(set) === key);
      for (const call of started) if (call.port === "read") shared.set(call, []);
      for (const read of shared.keys()) if (isBeingSet(keyOf(read))) shared.delete(read);

      // Anything else in the same step could change what is cached.
      if (moved === undefined && requested.every(({ method }) => method === "get")) {
        for (const get of requested) if (!isBeingSet(keyOf(get))) judgeStart(get, shared, moment);
      }

      if (moved === undefined || moved.state === "performed") return;
      const gets = shared.get(moved) ?? [];
      shared.delete(moved);
      for (const { name, state, outcome, status } of gets) {
        const agrees = state === moved.state && outcome === moved.outcome;
        holds(agrees, name, `shares the outcome of ${moved.name}`, status);
      }
      if (gets.length > 0 && moved.state === "resolved" && hasRoom(moment, setup)) {
        const what = `the cached value after ${moved.name}, which no set overlapped`;
        equal(subject.cache.peek(keyOf(moved)), moved.outcome, what);
      }
    };
  };
}

function judgeStart(get: Request, shared: Map<PortCall, Request[]>, moment: Moment<Race>): void {
  const reads = [...shared.keys()].filter((read) => keyOf(read) === keyOf(get));
  const fresh = reads.findLast((read) => moment.started.includes(read));
  if (moment.subject.cache.peek(keyOf(get)) !== undefined) {
    const actual = fresh === undefined ? get.status : `${fresh.name} starts`;
    holds(get.state === "resolved" && !fresh, get.name, "hits, without the store", actual);
  } else if (reads.length === 1) shared.get(reads[0]!)!.push(get);
  else if (fresh) fail(get.name, `shares ${reads[0]!.name}`, `${fresh.name} starts`);
}
