/** Properties of `write-ahead-log`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  defineSpec,
  equal,
  everyCrashPoint,
  everyIoError,
  FaultyDisk,
  FRAGILE_TEXT,
  stringify,
  verbatim,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/write-ahead-log/stub.ts";
import { damageCases, falsyErrorCases, sizeCases, swapCases, tornCases } from "./cases.ts";
import { commitOf, longSet, mixed, oddTexts, plain, sessions, t1 } from "./inputs.ts";
import { refused, refusesCalls } from "./refusals.ts";
import { durable, Model, scripted } from "./stores.ts";

const newFile = (): Stub.LogFile => new FaultyDisk().file("log");

defineSpec<typeof Stub>("write-ahead-log", ({ WalStore }, check) => {
  const subject = { WalStore };
  const onDisk = durable(subject);

  check.model(
    "matches-model",
    {
      claim: "interleaved transactions answer like maps, across restarts",
      rule: [1, 4, 9],
      points: 15,
      runs: 30,
      swarmRuns: 60,
      examples: [
        {
          setup: {},
          steps: [
            ...commitOf({ a: FRAGILE_TEXT }),
            call("get", "a"),
            call("reopen"),
            call("get", "a"),
          ],
        },
      ],
      cases: swapCases({ WalStore }),
    },
    mixed,
    scripted(subject).against(() => new Model()),
  );

  check.referee(
    "sync-discipline",
    {
      claim: "a commit with writes syncs once and appends little else; nothing else syncs",
      rule: [2, 12],
      points: 10,
      runs: 20,
    },
    plain,
    {
      subject: (setup) => {
        const disk = new FaultyDisk();
        const play = scripted(subject, () => disk).subject(subject, setup);
        const file = disk.file("log");
        return (step) => {
          const { size } = file;
          const calls = disk.record(() => play(step));
          const appended = file.size - size;
          const syncs = calls.filter(({ method }) => method === "sync").length;
          const shown = verbatim(`bytes appended: ${appended}, syncs: ${syncs}`);
          return { ...shown, appended, syncs, calls: calls.length, unsynced: file.unsyncedBytes };
        };
      },
      referee: () => {
        const writers = new Map<unknown, { used: number; limit: number }>();
        return ({ method, args: [tx, ...texts] }, { appended, syncs, calls, unsynced }) => {
          if (method === "reopen") {
            writers.clear();
            return;
          }
          if (method === "set" || method === "delete") {
            if (!writers.has(tx)) writers.set(tx, { used: 0, limit: 64 });
            writers.get(tx)!.limit += 24 + (texts as string[]).join("").length;
          }
          const bytes = writers.get(tx);
          const mustSync = method === "commit" && bytes !== undefined;
          equal(syncs, mustSync ? 1 : 0, "syncs");
          if (mustSync) equal(unsynced, 0, "bytes that are not synced");
          if (bytes === undefined) equal(calls, 0, "calls on the file");
          else
            within((bytes.used += appended), 0, bytes.limit, `bytes appended for ${stringify(tx)}`);
          if (method === "commit" || method === "rollback") writers.delete(tx);
        };
      },
    },
  );

  check.property(
    "crash-anywhere",
    {
      claim: "a crash at any call or byte loses no commit that returned, and leaves no half of one",
      rule: [3, 4],
      points: 25,
      runs: 8,
      cases: tornCases({ WalStore }),
      once: [fc.constant(commitOf({ a: "1", b: "2" }))],
    },
    sessions(5),
    (steps) => everyCrashPoint(onDisk, { steps, after: [], damage: ["prefix"] }),
  );

  check.property(
    "crash-again",
    {
      claim: "commits after a recovery survive the next crash",
      rule: 5,
      points: 18,
      runs: 5,
      // An earlier commit and an unfinished transaction lie in front of the torn one.
      once: [
        fc.record({
          steps: fc.constant([...commitOf({ a: "1" }), ...commitOf({ b: "1", c: "1" })]),
          after: sessions(1, "z"),
        }),
      ],
    },
    fc.record({ steps: sessions(3), after: sessions(3, "z") }),
    (plan) => everyCrashPoint(onDisk, { ...plan, damage: ["prefix"], crashesAgain: true }),
  );

  // The inputs are fixed, so a solution always gets the same verdict. Each damaged record passes a
  // 32-bit checksum with probability 2^-32.
  check.vector(
    "holes",
    {
      claim: "damaged bytes in an unsynced commit are noticed",
      rule: 6,
      points: 10,
      cases: damageCases({ WalStore }),
    },
    [
      { firstCommitBytes: 1, valueBytes: [3, 1] },
      { firstCommitBytes: 0, valueBytes: [1_200] },
      { firstCommitBytes: 1, valueBytes: [700, 700] },
      { firstCommitBytes: 470, valueBytes: [400, 300, 1] },
      { firstCommitBytes: 1, valueBytes: Array<number>(30).fill(20) },
    ],
    ({ firstCommitBytes, valueBytes }) => {
      const commit = call("commit", t1);
      const first = firstCommitBytes > 0 ? [longSet("a", firstCommitBytes), commit] : [];
      everyCrashPoint(onDisk, {
        before: [...first, ...valueBytes.map((length, i) => longSet(`k${i}`, length))],
        steps: [commit],
        after: commitOf({ z: "1" }),
        damage: ["zeros", "garbage", "stale", "bit-flip"],
      });
    },
  );

  check.property(
    "failed-sync",
    {
      claim: "an I/O error reaches the caller, and the store refuses all work from then on",
      rule: 7,
      points: 10,
      runs: 10,
    },
    sessions(5),
    (steps) => {
      const before = [call("getIn", verbatim("bystander"), "a")];
      everyIoError(onDisk, { before, steps, after: commitOf({ z: "1" }) }, ({ store, open }) => {
        refused(`get("a") after the error`, () => store.get("a"));
        refused("keys() after the error", () => store.keys());
        refused("begin() after the error", () => store.begin());
        for (const tx of open.values()) refusesCalls(tx, "after the error");
      });
    },
  );

  check.vector(
    "large-commits",
    {
      claim: "long texts and many writes survive",
      rule: 9,
      points: 3,
      cases: sizeCases({ WalStore }),
    },
    [
      { writes: 2, keyBytes: 65_536, valueBytes: 65_536 },
      { writes: 1_000, keyBytes: 4, valueBytes: 256 },
    ],
    ({ writes, keyBytes, valueBytes }) => {
      const textOf = (i: number, bytes: number): string =>
        `${i}`.padStart(4, "0") + "😀".repeat(bytes / 4 - 1);
      const file = newFile();
      const tx = new WalStore(file).begin();
      for (let i = 0; i < writes; i += 1) tx.set(textOf(i, keyBytes), textOf(i, valueBytes));
      tx.commit();
      const store = new WalStore(file);
      equal(store.keys().length, writes, "the number of keys after a restart");
      for (let i = 0; i < writes; i += 1) {
        equal(store.get(textOf(i, keyBytes)), textOf(i, valueBytes), `value ${i} after a restart`);
      }
    },
  );

  check.model(
    "odd-texts",
    {
      claim: "no text or thrown value is special",
      rule: 13,
      points: 2,
      runs: 1,
      polish: true,
      cases: falsyErrorCases({ WalStore }),
    },
    oddTexts,
    scripted(subject).against(() => new Model()),
  );

  check.vector(
    "closed",
    { claim: "a closed transaction changes nothing", rule: 8, points: 3, polish: true },
    (["commit", "rollback"] as const).flatMap((end) => [
      { writes: true, end },
      { writes: false, end },
    ]),
    ({ writes, end }) => {
      const file = newFile();
      const store = new WalStore(file);
      const tx = store.begin();
      if (writes) tx.set("a", "1");
      tx[end]();
      refusesCalls(tx, `after ${end}()`);
      tx.rollback();
      refusesCalls(tx, `after ${end}() and rollback()`);
      const expected = writes && end === "commit" ? "1" : undefined;
      equal(store.get("a"), expected, 'get("a")');
      equal(new WalStore(file).get("a"), expected, 'get("a") after a restart');
    },
  );

  check.refuses(
    "bad-input",
    {
      claim: "a write that is not text is refused and changes nothing",
      rule: 10,
      points: 2,
      polish: true,
    },
    {
      given: () => {
        const tx = new WalStore(newFile()).begin();
        tx.set("a", "1");
        return tx;
      },
      unchanged: (tx) => tx.get("a"),
      TypeError: [
        call("set", 7, "1"),
        call("set", "a", 7),
        call("set", "a", null),
        call("set", "a", undefined),
        call("delete", 7),
      ],
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a store", rule: 11, points: 2, polish: true, runs: 8 },
    mixed.with({ reads: { keys: [6] } }),
    scripted(subject),
  );
});
