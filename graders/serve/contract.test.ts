import fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import {
  PATIENCE,
  serveBothBackEnds,
  type Answer,
  type BackEnd,
} from "../fixtures/both-back-ends.ts";
import { findServers } from "../fixtures/real-servers.ts";
import { contentOf } from "../harness/system/blob.ts";

interface SocketStep {
  opens?: string;
  instance?: number;
  publishes?: string;
  body?: string;
  closes?: number;
}

const urls = findServers();

const check = <T>(
  arbitrary: fc.Arbitrary<T>,
  numRuns: number,
  predicate: (value: T) => Promise<void>,
) => fc.assert(fc.asyncProperty(arbitrary, predicate), { seed: 43, numRuns, endOnFailure: true });

const key = fc.constantFrom("", "a", "B", "a b", "_", "~", "10", "9", "a'\\%*");
const text = fc.oneof(
  fc.constantFrom("", "1", "-7", "é試😀", "\0", "\u0001", "\ud800", "null", '"\\'),
  fc.string({ unit: "binary", maxLength: 4 }),
);
const expected = fc.constantFrom(undefined, undefined, null, "", "1", "\0");
const place = fc.constantFrom("p", "q");
const callOf = (name: string, ...args: fc.Arbitrary<unknown>[]) =>
  fc.tuple(fc.constant(name), place, ...args);
const change = fc.record({ key, value: fc.option(text), expect: expected });
const range = fc.record({
  limit: fc.constantFrom(0, 1, 2, 2.5, 200, 201),
  after: fc.option(key, { nil: undefined, freq: 2 }),
  reverse: fc.boolean(),
});
const CALLS = {
  table: fc.oneof(
    { arbitrary: callOf("db.write", fc.array(change, { maxLength: 4 })), weight: 3 },
    callOf("db.get", key),
    callOf("db.range", range),
    callOf("db.add", key, fc.constantFrom(1, -3, 2 ** 40, 0.5)),
  ),
  cache: fc.oneof(
    callOf(
      "cache.set",
      text,
      fc.record({ ttlMs: fc.constantFrom(0, 1e6, 1e30), expect: expected }),
    ),
    callOf("cache.get"),
    callOf("cache.delete"),
  ),
  blobs: fc.oneof(callOf("blobs.put", text), callOf("blobs.get")),
};

describe.skipIf(urls === undefined)("the simulator answers as PostgreSQL and Redis do", () => {
  const onBoth = serveBothBackEnds("probe");

  test.for([
    ["table", 40, ["true", "false", "rejected", '"key"']],
    ["cache", 20, ["true", "false", "rejected", "[null]", '["']],
    ["blobs", 3, ["{}", '"text"']],
  ] as const)("any calls of the %s", async ([part, runs, outcomes]) => {
    const seen: string[] = [];
    await check(fc.array(CALLS[part], { minLength: 4, maxLength: 12 }), runs, async (calls) => {
      const answers = await onBoth(async (it, space) => {
        const all: Answer[] = [];
        for (const [name, where, ...rest] of calls) {
          const first = name === "cache.get" ? [space + where, `${space}p`] : space + where;
          all.push(await it.call(name, first, ...rest));
        }
        if (part === "table") all.push(await it.call("db.range", `${space}p`, { limit: 200 }));
        if (part === "cache") all.push(await it.call("cache.get", [`${space}q`]));
        return all.map((answer) => (part === "blobs" ? blobText(answer) : answer));
      });
      seen.push(JSON.stringify(answers));
    });
    for (const outcome of outcomes) expect(seen.join()).toContain(outcome);
  });

  test("sums beyond 2^53, and arguments of an unexpected type", async () => {
    const answers = await onBoth(async (it, space) => [
      await it.call("db.add", `${space}sum`, "n", Number.MAX_SAFE_INTEGER),
      await it.call("db.add", `${space}sum`, "n", 1),
      await it.call("db.add", `${space}sum`, "n", -1),
      await it.call(
        "db.write",
        space,
        ["-1", "a"].map((name) => ({ key: name, value: "3" })),
      ),
      await it.call("db.write", space, [{ key: "a", value: "4", expect: 3 }]),
      await it.call("db.range", space, { limit: 1, after: null }),
      await it.call("db.range", space, { limit: 1, after: null, reverse: true }),
      await it.call("db.range", space, { limit: 1, reverse: 1 }),
      await it.call("cache.set", space, "3", { ttlMs: 1e6 }),
      await it.call("cache.set", space, "4", { ttlMs: 1e6, expect: 3 }),
    ]);
    const rows = ["-1", "a", "-1"].map((name) => [{ key: name, value: "3" }]);
    expect(answers?.map(({ value = "rejected" }) => value)).toEqual([
      2 ** 53 - 1,
      "rejected",
      2 ** 53 - 2,
      true,
      false,
      ...rows,
      true,
      false,
    ]);
  });

  test("of rivals for one row or key, exactly one wins, and no addition is lost", () =>
    check(fc.integer({ min: 2, max: 12 }), 5, async (count) => {
      const answers = await onBoth(async (it, space) => {
        const race = async (...call: Parameters<BackEnd["call"]>) => {
          const all = await Promise.all(Array.from({ length: count }, () => it.call(...call)));
          return all.map(({ value }) => Number(value)).toSorted((a, b) => a - b);
        };
        return [
          await race("db.write", space, [{ key: "", value: "mine", expect: null }]),
          await race("cache.set", space, "mine", { ttlMs: 1e6, expect: null }),
          await race("db.add", space, "n", 1),
        ];
      });
      const oneWinner = [...Array(count - 1).fill(0), 1];
      expect(answers).toEqual([oneWinner, oneWinner, oneWinner.map((_, at) => at + 1)]);
    }));

  test("a cached value expires, or goes with the emptied cache", async () => {
    const answers = await onBoth(async (it, space) => {
      const read = async () =>
        (await it.call("cache.get", [`${space}a`, `${space}b`])).value as unknown[];
      await it.call("cache.set", `${space}a`, "brief", { ttlMs: 50 });
      await it.call("cache.set", `${space}b`, "lasting", { ttlMs: 1e6 });
      await vi.waitUntil(async () => (await read())[0] === null, PATIENCE);
      const before = await read();
      await it.control("empty-cache", "POST");
      return [before, await read()];
    });
    expect(answers).toEqual([
      [null, "lasting"],
      [null, null],
    ]);
  });

  test("a WebSocket hears its channel from its opening to its close", () => {
    const step = fc.oneof(
      fc.record({ opens: place, instance: fc.constantFrom(1, 2) }),
      { arbitrary: fc.record({ publishes: place, body: text }), weight: 2 },
      fc.record({ closes: fc.nat(2) }),
    );
    return check(fc.array(step, { minLength: 6, maxLength: 12 }), 12, async (steps) => {
      const sockets = (await onBoth((it, space) => playSockets(it, space, steps)))!;
      expect(sockets.map(({ heard }) => heard)).toEqual(sockets.map(({ due }) => due));
    });
  });

  test("a job is never early, and returns until it has been done", () => {
    const job = fc.record({ text, delayMs: fc.nat(300), failures: fc.nat(1) });
    return check(fc.array(job, { minLength: 8, maxLength: 12 }), 2, async (jobs) => {
      const answers = await onBoth((it, space) =>
        Promise.all(
          jobs.map(async (one, at) => {
            await it.ask("enqueue", { ...one, hangs: 0, id: space + at });
            return JSON.parse(await it.row(space + at, "done"));
          }),
        ),
      );
      expect(answers).toEqual(
        jobs.map((one) => ({ text: one.text, isEarly: false, deliveries: one.failures + 1 })),
      );
    });
  });

  test("timers fire in order, unless cancelled", async () => {
    const fired = await onBoth((it) => it.ask("timers", { delaysMs: [-5, 100, 200] }));
    expect(fired).toEqual([-5, 100, 200]);
  });

  test("a killed instance drops its sockets and gives back its job; data stays", async () => {
    const answers = await onBoth(async (it, id) => {
      const socket = await it.listen(1, { channel: id, id });
      await it.call("cache.set", id, "kept", { ttlMs: 1e6 });
      await it.ask("enqueue", { id, text: "job", delayMs: 0, failures: 0, hangs: 1 });
      await it.row(id, "deliveries");
      await it.killAll();
      await vi.waitUntil(() => !socket.isOpen, PATIENCE);
      return [JSON.parse(await it.row(id, "done")), await it.call("cache.get", [id])];
    });
    expect(answers).toEqual([{ text: "job", isEarly: false, deliveries: 2 }, { value: ["kept"] }]);
  });
});

function blobText({ value }: Answer) {
  return value === undefined ? {} : contentOf(value);
}

/** Returns what each socket has heard, and what was published while it was open. */
async function playSockets(backEnd: BackEnd, space: string, steps: SocketStep[]) {
  const sockets: (Awaited<ReturnType<BackEnd["listen"]>> & {
    due: unknown[];
    isWanted: boolean;
  })[] = [];
  const close = async (socket: (typeof sockets)[0]) => {
    socket.close();
    socket.isWanted = false;
    await backEnd.row(socket.id, "closes");
  };
  for (const { opens, instance = 1, publishes, body, closes = 0 } of steps) {
    const open = sockets.filter(({ isWanted }) => isWanted);
    if (opens !== undefined) {
      const args = { channel: space + opens, id: space + sockets.length };
      sockets.push(
        Object.assign(await backEnd.listen(instance, args), { due: [], isWanted: true }),
      );
    } else if (publishes !== undefined) {
      await backEnd.call("bus.publish", space + publishes, body);
      for (const { channel, due, heard } of open) {
        if (channel === space + publishes) due.push(body);
        await vi.waitUntil(() => heard.length >= due.length, PATIENCE);
      }
    } else if (open[closes] !== undefined) await close(open[closes]);
  }
  for (const socket of sockets) if (socket.isWanted) await close(socket);
  return sockets.map(({ heard, due }) => ({ heard, due }));
}
