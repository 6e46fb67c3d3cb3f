/** Worked cases of `idempotency-keys`, for what its generators cannot reach. */
import { awkward, equal, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/transactions/idempotency-keys/stub.ts";
import { openStore } from "./store.ts";

/** Sends requests for one key to a new server. An error is returned, like a result. */
function openKey({
  Idempotency,
}: typeof Stub): (fingerprint: string, work: () => Promise<Stub.Json>) => Promise<unknown> {
  const store = openStore(async (_, effect) => effect());
  const server = new Idempotency({ store, clock: new VirtualClock(), ttlMs: 1_000, lockMs: 100 });
  return (fingerprint, work) => server.run("k", fingerprint, work).catch((error: unknown) => error);
}

export function errorCases(subject: typeof Stub): WorkedCases {
  return {
    "work fails with a message of 70,000 characters, and is sent again": async () => {
      const run = openKey(subject);
      await run("f", () => Promise.reject(new Error("x".repeat(70_000))));
      equal(
        ((await run("f", async () => 1)) as Error).message?.length,
        70_000,
        "the length of the replayed message",
      );
    },
    "work fails with an InFlightError or KeyReuseError of its own, and is sent again": async () => {
      for (const kind of [subject.InFlightError, subject.KeyReuseError]) {
        const run = openKey(subject);
        await run("f", () => Promise.reject(Reflect.construct(Error, ["inner"], kind)));
        equal(((await run("f", async () => 1)) as Error).message, "inner", "the replayed message");
      }
    },
    "work fails with a subclass of RetryableError, and returns 1 when sent again": async () => {
      class BusyError extends subject.RetryableError {}
      const run = openKey(subject);
      await run("f", () => Promise.reject(Reflect.construct(Error, ["busy"], BusyError)));
      equal(await run("f", async () => 1), 1, "the second result");
    },
  };
}

export function reuseCases(subject: typeof Stub): WorkedCases {
  return {
    "two fingerprints of 20,000 characters differ only in the middle": async () => {
      const run = openKey(subject);
      const [first, second] = awkward.longKeys(20_000);
      await run(first!, async () => 1);
      equal(
        (await run(second!, async () => 2)) instanceof subject.KeyReuseError,
        true,
        "whether the second gets a KeyReuseError",
      );
    },
  };
}

export function replayCases(subject: typeof Stub): WorkedCases {
  return {
    "work returns an empty, long or error-like value, and is sent again": async () => {
      for (const value of [
        "",
        false,
        [],
        {},
        "null",
        { error: "x" },
        "x".repeat(70_000),
      ] as Stub.Json[]) {
        const run = openKey(subject);
        await run("f", async () => value);
        equal(await run("f", async () => 1), value, "the replayed result");
      }
    },
  };
}
