/** Worked cases of `idempotency-keys`, for what its generators cannot reach. */
import { awkward, equal, neighbors, stringify, upTo, type WorkedCases } from "kata/harness";
import { play } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/transactions/idempotency-keys/stub.ts";
import { openStore } from "./store.ts";

function openServer(
  { Idempotency }: typeof Stub,
  clock: Stub.Clock = new VirtualClock(),
): Stub.Idempotency {
  const store = openStore(async (_, effect) => effect());
  return new Idempotency({ store, clock, ttlMs: 1_000, lockMs: 100 });
}

/** Sends requests for one key to a new server. An error is returned, like a result. */
function openKey(
  subject: typeof Stub,
): (fingerprint: string, work: () => Promise<Stub.Json>) => Promise<unknown> {
  const server = openServer(subject);
  return (fingerprint, work) => server.run("k", fingerprint, work).catch((error: unknown) => error);
}

async function keepsApart(subject: typeof Stub, keys: readonly string[]): Promise<void> {
  const server = openServer(subject);
  for (const request of ["first", "second"]) {
    for (const key of new Set(keys)) {
      const result = await server.run(key, "f", async () => [request, key]);
      equal(result, ["first", key], `the ${request} result for the key ${stringify(key)}`);
    }
  }
}

/** The texts of each pair have the same hash under a common 32-bit function. */
const COLLISIONS = [
  ["Aa", "BB"],
  ["costarring", "liquid"],
  ["hetairas", "mentioner"],
  ["plumless", "buckeroo"],
] as const;

const ODD_KEYS = ["Order:é1", "Order:e\u03011", "\ud800", "\ud801", "é".repeat(255)];

export function oddKeyCases(subject: typeof Stub): WorkedCases {
  return {
    "keys that are blank, not ASCII or one edit apart are each sent twice": () =>
      keepsApart(subject, [...ODD_KEYS, ...neighbors(ODD_KEYS[0]!)]),
  };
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
    "work fails with a built-in error or an unusual message, and is sent again": async () => {
      const cause: unknown = Reflect.construct(Error, ["busy"], subject.RetryableError);
      for (const error of [
        new TypeError("fetch failed"),
        new RangeError("the amount is too high"),
        new Error("half done", { cause }),
        new Error(""),
        new Error(" Declined: no funds.\nCall your bank. "),
      ]) {
        const run = openKey(subject);
        await run("f", () => Promise.reject(error));
        const replayed = (await run("f", async () => 1)) as Error;
        equal(replayed.message, error.message, "the replayed message");
      }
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
    "a key is sent again with a fingerprint that is one edit away": async () => {
      const run = openKey(subject);
      const first = "Pay $5 to Zoë";
      await run(first, async () => 1);
      for (const second of [...neighbors(first), first.normalize("NFD")]) {
        equal(
          (await run(second, async () => 2)) instanceof subject.KeyReuseError,
          true,
          `whether ${stringify(second)} gets a KeyReuseError after ${stringify(first)}`,
        );
      }
    },
    "a key is sent again with a fingerprint that has the same 32-bit hash": async () => {
      for (const [first, second] of COLLISIONS) {
        const run = openKey(subject);
        await run(first, async () => 1);
        equal(
          (await run(second, async () => 2)) instanceof subject.KeyReuseError,
          true,
          `whether "${second}" gets a KeyReuseError after "${first}"`,
        );
      }
    },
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
    "keys of 250 characters that differ in one place are each sent twice": () =>
      keepsApart(subject, [
        ...awkward.longKeys(250),
        ...["1", "2"].map((end) => end.padStart(250, "x")),
      ]),
    "keys that have the same 32-bit hash are each sent twice": () =>
      keepsApart(subject, COLLISIONS.flat()),
    "1,100 keys are in flight on one server at once": async () => {
      const server = openServer(subject);
      const keys = Array.from(upTo(awkward.PAST_CAPS.items), (i) => `k${i}`);
      const results = await Promise.all(keys.map((key) => server.run(key, "f", async () => key)));
      equal(results, keys, "the results");
    },
    "work returns a list of 140,000 items, and is sent again": async () => {
      const run = openKey(subject);
      await run("f", async () => Array<number>(140_000).fill(0));
      const replayed = (await run("f", async () => 1)) as number[];
      equal(replayed?.length, 140_000, "the length of the replayed result");
    },
    "work returns an empty, long or error-like value, and is sent again": async () => {
      for (const value of [
        "",
        false,
        [],
        {},
        "null",
        { error: "x" },
        JSON.parse('{"__proto__":1,"toJSON":2}'),
        "2026-01-01T00:00:00.000Z",
        "x".repeat(70_000),
      ] as Stub.Json[]) {
        const run = openKey(subject);
        await run("f", async () => value);
        equal(await run("f", async () => 1), value, "the replayed result");
      }
    },
  };
}

export function takeoverCases(subject: typeof Stub): WorkedCases {
  return {
    "a call takes over and fails retryably, the former owner then ends, and a third call returns 3":
      async () => {
        for (const ending of ["succeeds", "fails"]) {
          await play(async ({ idle }) => {
            const clock = new VirtualClock();
            const server = openServer(subject, clock);
            const run = (work: () => Promise<Stub.Json>): Promise<unknown> =>
              server.run("k", "f", work).catch((error: unknown) => error);
            let end = (): void => {};
            const stalled = run(
              () =>
                new Promise((resolve, reject) => {
                  end = () => (ending === "succeeds" ? resolve(1) : reject(new Error("declined")));
                }),
            );
            await idle();
            clock.set(100);
            await run(() =>
              Promise.reject(Reflect.construct(Error, ["busy"], subject.RetryableError)),
            );
            end();
            await stalled;
            equal(await run(async () => 3), 3, `the third result, when the former owner ${ending}`);
          });
        }
      },
  };
}
