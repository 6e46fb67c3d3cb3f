/** Properties of `hash-index`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  type CallScript,
  construct,
  defineSpec,
  type DiskCall,
  equal,
  everyCrashPoint,
  fail,
  notIntegersIn,
  perform,
  type Step,
  stringify,
  verbatim,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/hash-index/stub.ts";
import { sizeCases } from "./cases.ts";
import {
  churn,
  emptied,
  exactFits,
  hugeFiles,
  laterSteps,
  merge,
  mixed,
  oddKeys,
  reopen,
  type Setup,
  shortWrites,
  spreadWrites,
} from "./inputs.ts";
import { durable, model, newDisk, observed, scripted } from "./stores.ts";

/** Rule 2 tears an append, but corrupts nothing. */
const damage = ["prefix"] as const;

defineSpec<typeof Stub>("hash-index", ({ HashIndexStore }, check) => {
  const subject = { HashIndexStore };

  check.model(
    "matches-model",
    {
      claim: "the store answers like a Map, across merges and restarts",
      rule: [1, 8, 10],
      points: 18,
      runs: 15,
    },
    mixed,
    scripted(subject).against(() => model()),
  );

  check.referee(
    "io-counts",
    {
      claim: "a write is one append, a get is one read, and files fill up to their limit",
      rule: [5, 6, 7],
      points: 10,
      runs: 10,
    },
    mixed.with({ stories: [exactFits, ...hugeFiles] }),
    {
      subject: (setup) => observed(subject, setup),
      referee: ({ maxFileBytes }) => {
        const map = model();
        let last: DiskCall["file"] | undefined;
        return (step, { appends, reads }) => {
          const answer = perform(map as never, step);
          for (const { file, offset, length } of appends) {
            if (offset > 0) within(offset + length, 0, maxFileBytes, `the size of ${file.name}`);
          }
          if (step.method === "merge" || step.method === "reopen") {
            last = undefined;
            return;
          }
          const writes = step.method === "put" || (step.method === "delete" && answer === true);
          equal(appends.length, writes ? 1 : 0, "appends");
          const isHit = step.method === "get" && answer !== undefined;
          if (answer === "") within(reads, 0, 1, "reads");
          else equal(reads, isHit ? 1 : 0, "reads");
          for (const { file, length } of appends) {
            if (last !== undefined && last !== file && last.size + length <= maxFileBytes) {
              fail("the file written to", `${last.name}, which has room`, file.name);
            }
            last = file;
          }
        };
      },
    },
  );

  check.referee(
    "space-bound",
    {
      claim: "a merge leaves little more than the live data",
      rule: 8,
      points: 10,
      runs: 10,
      once: emptied.map((script) => fc.constant<CallScript<Setup>>(script)),
    },
    churn,
    {
      subject: (setup) => observed(subject, setup),
      referee: ({ maxFileBytes }) => {
        const map = new Map<string, string>();
        const store = model(map);
        let lastRecordBytes = 0;
        return (step, { appends, bytes }) => {
          perform(store as never, step);
          if (step.method === "reopen") return;
          if (step.method !== "merge") {
            lastRecordBytes = appends.at(-1)?.length ?? lastRecordBytes;
            return;
          }
          let limit = Math.max(maxFileBytes, lastRecordBytes);
          for (const [key, value] of map) {
            limit += 2 * (new TextEncoder().encode(key).length + value.length + 32);
          }
          within(bytes, 0, limit, "bytes on disk");
        };
      },
    },
  );

  check.property(
    "crash-anywhere",
    {
      claim: "a crash at any call or byte loses no write that returned, and leaves no half of one",
      rule: [2, 3],
      points: 20,
      runs: 4,
    },
    shortWrites.with({
      stories: [
        { setup: { maxFileBytes: 64 }, steps: [call("put", "a", "1"), call("delete", "a")] },
      ],
    }),
    ({ setup, steps }) => everyCrashPoint(durable(subject, setup), { steps, after: [], damage }),
  );

  check.property(
    "crash-twice",
    { claim: "writes after a recovery survive the next crash", rule: [3, 4], points: 15, runs: 4 },
    fc.record({ script: shortWrites, after: laterSteps }),
    ({ script: { setup, steps }, after }) =>
      everyCrashPoint(durable(subject, setup), { steps, after, damage, crashesAgain: true }),
  );

  // More than nine files, so that their order as text differs from their order as numbers.
  const manyFiles = Array.from({ length: 12 }, (_, i) => [
    i === 11 ? call("delete", "a") : call("put", "a", `${i}`),
    reopen,
  ]).flat();
  const lateDelete = [call("put", "a", "1"), call("put", "b", "2"), reopen, call("delete", "a")];
  check.property<{ script: CallScript<Setup>; later: Step[] }>(
    "merge-crash",
    {
      claim: "a crash at any point of a merge loses nothing and revives nothing",
      rule: [4, 9],
      points: 15,
      runs: 2,
      once: [manyFiles, lateDelete].map((steps) =>
        fc.constant({
          script: { setup: { maxFileBytes: 64 }, steps },
          later: [call("delete", "b")],
        }),
      ),
    },
    fc.record({ script: spreadWrites, later: laterSteps }),
    ({ script: { setup, steps: before }, later }) => {
      const plan = { before, steps: [merge], after: [...later, reopen, merge] };
      everyCrashPoint(durable(subject, setup), { ...plan, damage, crashesAgain: true });
    },
  );

  check.vector(
    "large-data",
    {
      claim: "long keys, large values and many keys survive",
      rule: [1, 10],
      points: 4,
      cases: sizeCases({ HashIndexStore }),
    },
    [
      { keys: 2, keyBytes: 1_000, valueBytes: 256 },
      { keys: 2, keyBytes: 256, valueBytes: 65_536 },
      { keys: 1, keyBytes: 1_000, valueBytes: 2 ** 20 },
      { keys: 300, keyBytes: 4, valueBytes: 300 },
    ],
    ({ keys, keyBytes, valueBytes }) => {
      const options = { directory: newDisk(), maxFileBytes: keys > 2 ? 64 : 2 ** 32 };
      const keyAt = (i: number): string => `${i}`.padStart(4, "0") + "é".repeat(keyBytes / 2 - 2);
      const pattern = new Uint8Array(valueBytes + keys);
      for (let i = 0; i < pattern.length; i += 1) pattern[i] = i % 251;
      const store = new HashIndexStore(options);
      for (let i = 0; i < keys; i += 1) store.put(keyAt(i), pattern.slice(i, i + valueBytes));
      store.merge();
      const recovered = new HashIndexStore(options);
      equal(recovered.size, keys, "size after a merge and a restart");
      for (let i = 0; i < keys; i += 1) {
        const value = recovered.get(keyAt(i));
        const what = `get(${stringify(keyAt(i))}) after a merge and a restart`;
        equal(value?.length, valueBytes, `the length of ${what}`);
        let same = 0;
        while (same < valueBytes && value![same] === pattern[i + same]) same += 1;
        equal(same, valueBytes, `correct bytes at the start of ${what}`);
      }
    },
  );

  check.model(
    "odd-keys",
    { claim: "any key survives a restart unchanged", rule: 14, points: 2, runs: 1, polish: true },
    oddKeys,
    scripted(subject).against(() => model()),
  );

  const directory = newDisk();
  const one = Uint8Array.of(1);
  check.refuses(
    "bad-input",
    {
      claim: "a bad key or option is refused and changes nothing",
      rule: 11,
      points: 3,
      polish: true,
    },
    {
      given: () => {
        const disk = newDisk();
        const store = new HashIndexStore({ directory: disk, maxFileBytes: 64 });
        store.put("a", one);
        return { disk, store, put: store.put.bind(store) };
      },
      unchanged: ({ disk, store }) => [store.keys(), disk.files.map(({ size }) => size)],
      TypeError: [call("put", 7, one), call("put", undefined, one)],
      RangeError: [call("put", "x".repeat(1_001), one), call("put", "é".repeat(501), one)],
    },
    {
      given: () => subject,
      RangeError: notIntegersIn(64, Infinity).map((maxFileBytes) => ({
        ...construct("HashIndexStore", { directory, maxFileBytes }),
        ...verbatim(`new HashIndexStore({ directory, maxFileBytes: ${maxFileBytes} })`),
      })),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a store", rule: 12, points: 3, polish: true, runs: 4 },
    mixed,
    {
      exports: subject,
      subject: (exports, setup) => {
        const disk = newDisk();
        const play = scripted(exports, () => disk).subject(exports, setup);
        return (step) => ({ answer: play(step), files: disk.files.length });
      },
    },
  );
});
