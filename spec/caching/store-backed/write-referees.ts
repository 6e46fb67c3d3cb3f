/** What holds at every moment for a cache whose sets wait for the store. */
import { equal, fail, holds, stringify, within } from "kata/harness";
import type { PortCall, Referee } from "kata/harness/async";
import type { Setup } from "./cache.ts";
import { keyOf, setsOf, valueOf, writesOf, type Race } from "./race.ts";
import { judgeAge } from "./read-referees.ts";

export const sizeIsRight: Referee<Setup, Race> =
  ({ capacity }) =>
  ({ subject: { cache, keys } }) => {
    const cached = [...keys].filter((key) => cache.peek(key) !== undefined);
    equal(cache.size, cached.length, "size, compared with what peek finds");
    within(cache.size, 0, capacity, "size");
  };

export const oneWritePerKey: Referee<Setup> =
  () =>
  ({ started, running }) => {
    for (const write of started.filter(({ port }) => port === "write")) {
      const other = writesOf(running, keyOf(write)).find((call) => call !== write);
      if (other) fail(write.name, `does not run beside ${other.name}`, "both are running");
    }
  };

export const noStaleFill: Referee<Setup, Race> = () => (moment) => {
  const { subject, requests } = moment;
  for (const key of subject.keys) {
    const [cached, history] = [subject.cache.peek(key), subject.history(key)];
    if (cached === undefined || cached === history.at(-1)) continue;
    const what = `peek(${stringify(key)}) after the last step`;
    judgeAge(subject, what, cached, setsOf(moment, key));
    const isBusy = requests.some((it) => it.state === "pending" && keyOf(it) === key);
    const allowed = isBusy ? history : history.slice(-1);
    const expected = `a value from the store: ${allowed.map(stringify).join(" or ")}`;
    holds(allowed.includes(cached), what, expected, stringify(cached));
  }
};

/** Each set has one write, in the order of the sets, and ends as that does. */
export const writesInOrder: Referee<Setup> = () => (moment) => {
  const { calls, started, settled } = moment;
  for (const key of started.filter(({ port }) => port === "write").map(keyOf)) {
    const [sent, asked] = [writesOf(calls, key).map(valueOf), setsOf(moment, key).map(valueOf)];
    equal(sent, asked.slice(0, sent.length), `the values written for ${stringify(key)}`);
  }
  for (const set of settled.filter(({ method }) => method === "set")) {
    const write = writesOf(calls, keyOf(set)).find((call) => valueOf(call) === valueOf(set));
    const agrees =
      write?.state === set.state && (set.state === "resolved" || set.outcome === write.outcome);
    holds(agrees, set.name, "settles after its own write, and in the same way", set.status);
  }
};

/** By method, the store calls of its own key that a request may wait for. */
export function waitsOnlyFor(ports: Record<string, readonly string[]>): Referee<Setup> {
  return () =>
    ({ requests, running }) => {
      for (const request of requests.filter(({ state }) => state === "pending")) {
        const allowed = ports[request.method]!;
        const isReason = (call: PortCall): boolean =>
          allowed.includes(call.port) && keyOf(call) === keyOf(request);
        const expected = `waits only for a ${allowed.join(" or ")} of its key`;
        holds(running.some(isReason), request.name, expected, "waits, and none is running");
      }
    };
}
