/** Turns the steps of a timeline into calls on a lock, and on the functions that release it. */
import { verbatim } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/concurrency/mutex-semaphore/stub.ts";
import type { Patience, Setup } from "./inputs.ts";
import { NaiveSemaphore } from "./model.ts";

/** With `looksAtOnce`, the counters are also compared before any promise callback has run. */
export function openSemaphore(
  it: typeof Stub,
  { permits }: Setup,
  t: Timeline,
  { looksAtOnce = false } = {},
): object {
  const semaphore = new it.Semaphore(permits, { scheduler: t.scheduler });
  if (semaphore instanceof NaiveSemaphore) semaphore.onTie = t.stop;
  t.watch("available", () => semaphore.available);
  t.watch("waiting", () => semaphore.waiting);
  const look = (): void => {
    if (looksAtOnce)
      t.log(`at once, available is ${semaphore.available} and waiting is ${semaphore.waiting}`);
  };
  const { hold, ...releases } = holders(t, look);
  return {
    ...releases,
    acquire: (id: string, weight?: number, patience?: Patience) => {
      if (weight! > permits) return t.skip;
      const options = optionsOf(patience, t);
      const granted = hold(id, semaphore.acquire(weight, options));
      if (looksAtOnce) options?.signal?.addEventListener("abort", look);
      return granted;
    },
    tryAcquire: (id: string, weight?: number) =>
      weight! > permits ? t.skip : hold(id, semaphore.tryAcquire(weight)),
  };
}

export function openMutex(it: typeof Stub, _: object, t: Timeline): object {
  const mutex = new it.Mutex({ scheduler: t.scheduler });
  const task = t.port("task");
  t.watch("locked", () => mutex.locked);
  const { hold, ...releases } = holders(t, () => {});
  return {
    ...releases,
    acquire: (id: string, patience?: Patience) => hold(id, mutex.acquire(optionsOf(patience, t))),
    tryAcquire: (id: string) => hold(id, mutex.tryAcquire()),
    run: (id: string, patience?: Patience) => mutex.run(() => task(id), optionsOf(patience, t)),
    runTaskThatReturns: (value: unknown) => mutex.run(() => value),
  };
}

function optionsOf(patience: Patience | undefined, t: Timeline): Stub.AcquireOptions | undefined {
  if (patience === undefined) return undefined;
  const { timeoutMs, signal } = patience;
  return {
    ...(timeoutMs !== undefined && { timeoutMs }),
    ...(signal && { signal: t.signal(signal) }),
  };
}

type Grant = Stub.Release | null;
interface Holders {
  readonly hold: (id: string, answer: Grant | Promise<Grant>) => unknown;
  readonly release: (pick: number) => unknown;
  readonly releaseAgain: () => unknown;
}

function holders(t: Timeline, look: () => void): Holders {
  /** In the order of the requests, so that a pick means the same for any design. */
  const grants = new Map<string, Grant>();
  let last: [string, Grant] | undefined;
  const release = (holder: [string, Grant] | undefined): unknown => {
    if (holder === undefined) return t.skip;
    const [id, giveBack] = (last = holder);
    t.log(`${id} releases${grants.delete(id) ? "" : " again"}`);
    giveBack!();
    return look();
  };
  return {
    hold(id, answer) {
      const keep = (grant: Grant): unknown => {
        grants.set(id, grant);
        return typeof grant === "function" ? verbatim("a release function") : grant;
      };
      grants.set(id, null);
      look();
      return answer instanceof Promise ? answer.then(keep) : keep(answer);
    },
    release(pick) {
      const held = [...grants].filter(([, grant]) => grant);
      return release(held[pick % held.length]);
    },
    releaseAgain: () => release(last),
  };
}
