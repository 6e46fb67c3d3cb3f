/**
 * Plays a scenario on two servers, tells its timeline, and has it judged after every millisecond.
 * It does not use `timelines`: time must pass during work but never during a store call, or the age of
 * a claim would depend on the design. Arrival times and durations also reach takeovers more often than
 * random steps do.
 */
import { holds, isErrorNamed, stringify } from "kata/harness";
import type { Stage } from "kata/harness/async";
import type * as Stub from "../../../katas/transactions/idempotency-keys/stub.ts";
import { Referee } from "./referee.ts";
import {
  IN_FLIGHT,
  KEY_REUSE,
  resultOf,
  STORE_ERROR,
  type Scenario,
  type Seen,
} from "./scenario.ts";
import { openStore } from "./store.ts";

export async function drive(
  subject: typeof Stub,
  scenario: Scenario,
  { scheduler, interleaving, story }: Stage,
): Promise<void> {
  const { ttlMs, lockMs, requests, storeFault, caller } = scenario;
  const tell = (text: string): number => story.push(`at ${scheduler.now()} ms: ${text}`);
  const storeError = new Error("the store is unreachable");
  let [storeCalls, openCalls, faults, works] = [0, 0, 0, 0];
  const open = new Set<Seen>();
  /** The request whose `run` has not returned its promise yet. */
  let entering: Seen | undefined;
  let [server, storeArgs] = ["", [] as unknown[]];
  /** Nothing in a store call names its request, so this lists those that can have made it. */
  const tellCallers = (): string => {
    const callers = entering
      ? [entering]
      : [...open].filter(
          ({ request }) => request.server === server && request.key === storeArgs[0],
        );
    return callers.length > 0 ? ` for ${callers.map(({ id }) => `#${id}`).join(" or ")}` : "";
  };
  const shared = openStore(async (method, effect) => {
    const label = `${server}'s store.${method}`;
    const fault = (storeCalls += 1) === storeFault?.call ? storeFault.rejects : undefined;
    const version = ["update", "remove"].includes(method)
      ? ` if version ${stringify(storeArgs.at(-1))}`
      : "";
    const told = `store call ${storeCalls}, by ${server}${tellCallers()}: ${method}${version}`;
    openCalls += 1;
    await interleaving.point(label);
    const answer = fault === "before its effect" ? undefined : effect();
    tell(`${told} ${fault ? `rejects ${fault}` : `-> ${tellAnswer(answer)}`}`);
    await interleaving.point(label);
    openCalls -= 1;
    if (fault === undefined) return answer!;
    faults += 1;
    throw storeError;
  });
  const boot = (name: string): Stub.Idempotency => {
    const store = new Proxy(shared, {
      get:
        (_, method: keyof Stub.KeyStore) =>
        (...args: unknown[]): unknown => {
          [server, storeArgs] = [name, args];
          return Reflect.apply(shared[method], shared, args);
        },
    });
    const options = { store, clock: scheduler, ttlMs, lockMs };
    const instance = new subject.Idempotency(options);
    if (caller) Object.assign(options, { ttlMs: 1, lockMs: 1 });
    return instance;
  };
  const servers = { A: boot("A"), B: boot("B") };

  const describe = (error: unknown): string => {
    if (error === storeError) return STORE_ERROR;
    if (error instanceof subject.InFlightError) return IN_FLIGHT;
    if (error instanceof subject.KeyReuseError) return KEY_REUSE;
    if (error instanceof subject.RetryableError) return "rejects with RetryableError";
    if (!(error instanceof Error)) return `rejects with ${stringify(error)}`;
    if (!error.message.startsWith("#")) return `rejects with ${String(error)}`;
    return `rejects with ${isErrorNamed(error, ["CardError"]) ? "CardError" : "Error"}: ${error.message}`;
  };
  let early: string | undefined;
  const send = async (seen: Seen): Promise<void> => {
    const { server: name, key, fingerprint, takesMs, work: kind } = seen.request;
    const finish = (): Stub.Json => {
      tell(`the work of #${seen.id} ${kind}`);
      if (kind === "fails retryably") throw retryableError(subject);
      if (kind === "succeeds" || kind.startsWith("returns")) return resultOf(seen);
      throw Object.assign(
        new Error(`#${seen.id}`),
        kind.endsWith("CardError") && { name: "CardError" },
      );
    };
    const work = (): Promise<Stub.Json> => {
      tell(`the work of #${seen.id} starts`);
      seen.hasWorked = true;
      works += 1;
      if (takesMs === 0) return Promise.resolve(finish());
      return new Promise<void>((resolve) => scheduler.after(takesMs, resolve)).then(finish);
    };
    tell(`#${seen.id} calls ${name}.run(${stringify(key)}, ${stringify(fingerprint)})`);
    open.add(seen);
    try {
      entering = seen;
      const result = servers[name].run(key, fingerprint, work);
      entering = undefined;
      seen.ending = `resolves with ${stringify(await result)}`;
    } catch (error) {
      entering = undefined;
      seen.ending = describe(error);
    }
    open.delete(seen);
    seen.endMs = scheduler.now();
    tell(`#${seen.id} ${seen.ending}`);
    const isAlone = all.every(
      (other) => other.endMs !== undefined || other.request.atMs > scheduler.now(),
    );
    if (isAlone && openCalls > 0) early = `#${seen.id}`;
  };

  const all = requests.map((request, i): Seen => ({ id: i + 1, request, hasWorked: false }));
  const referee = new Referee(scenario);
  for (const nowMs of new Set(
    requests.flatMap(({ atMs, takesMs }) => [atMs, atMs + takesMs]).sort((a, b) => a - b),
  )) {
    await scheduler.advance(nowMs - scheduler.now());
    for (const seen of all) if (seen.request.atMs === nowMs) void send(seen);
    await interleaving.run(100_000);
    referee.judge(nowMs, all);
    holds(
      early === undefined,
      `when ${early} settles`,
      "after its store calls",
      "while one is still open",
    );
    const told = all.filter(({ ending }) => ending === STORE_ERROR).length;
    holds(told === faults, "calls that reject with the store's error", `${faults}`, `${told}`);
    const workers = all.filter(({ hasWorked }) => hasWorked).length;
    holds(works === workers, "calls of work", "at most one per request", `${works} for ${workers}`);
  }
}

/** An attempt may give its error class a constructor that takes something else than a message. */
function retryableError({ RetryableError }: typeof Stub): Error {
  try {
    return new RetryableError("busy");
  } catch {
    return Reflect.construct(Error, ["busy"], RetryableError) as Error;
  }
}

function tellAnswer(answer: unknown): string {
  if (typeof answer === "number") return `version ${answer}`;
  const row = answer as { version?: number } | null;
  return row?.version === undefined ? stringify(answer) : `a record, version ${row.version}`;
}
