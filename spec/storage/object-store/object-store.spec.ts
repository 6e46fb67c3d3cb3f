/** Grades object-store against a store of whole strings, and weighs what the data nodes hold. */
import {
  arg,
  call,
  defineSpec,
  equal,
  FRAGILE_TEXT,
  notIntegersIn,
  scripts,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/storage/object-store/stub.ts";
import { sizeCases } from "./cases.ts";
import { MemoryNodes } from "./data-nodes.ts";
import { NaiveStore } from "./model.ts";

const key = arg.key(["a", "b"]);
/** A character stands for one byte. */
const fragileBytes = FRAGILE_TEXT.replaceAll(/[^ -ÿ]/g, "");
const body = arg.oneOf(["abc", "de", "fghi"], ["", fragileBytes]);
const upload = ["U", "U", "U", "V"];
const part = [1, 2, 1, 3];
const offset = arg.optional(arg.oneOf([1, 0, 2, 4, 6], [2 ** 40]));

const mixed = scripts<object>({
  writes: {
    put: [2, key, body],
    delete: [1, key],
    startUpload: [4, upload, key],
    uploadPart: [10, upload, part, body],
    completeUpload: [4, upload, part],
    abortUpload: [1, upload],
  },
  reads: { get: [3, key, offset, offset], storedBytes: 2 },
  faults: { failingPut: [1, key, ["xy"]], failingUploadPart: [2, upload, part, ["xy"]] },
  maxSteps: 40,
  maxSize: 300,
  historySteps: 500,
});
const uploading = ["put", "delete", "startUpload", "uploadPart", "completeUpload", "abortUpload"];

/** Every range of an object with empty or equal parts, or with bytes above 127. */
const everyRange = [
  ["a", "", "b"],
  ["", "", "ab", ""],
  [""],
  ["a", "a", "a"],
  ["é", "ÿa", "b"],
].map((bodies) => ({
  setup: {},
  steps: [
    call("startUpload", "U", "a"),
    ...bodies.map((it, i) => call("uploadPart", "U", i + 1, it)),
    call("completeUpload", "U", bodies.length),
    ...[0, 1, 2, 3].flatMap((start) => [0, 1, 2, 3, 9].map((end) => call("get", "a", start, end))),
  ],
}));

defineSpec<typeof Stub>("object-store", ({ ObjectStore }, check) => {
  const store = system(
    { ObjectStore },
    (it, _setup: object, { log }) => {
      const nodes = new MemoryNodes();
      const made = new it.ObjectStore(nodes);
      const ids = new Map<string, string>();
      const idOf = (name: string): string => ids.get(name) ?? "no such upload";
      const failing = <Result>(run: () => Result): Result => {
        nodes.refusesWrites = true;
        try {
          return run();
        } finally {
          nodes.refusesWrites = false;
        }
      };
      const uploadPart = (name: string, number: number, bytes: string): boolean =>
        made.uploadPart(idOf(name), number, bytes);
      return withSteps(made, {
        get: (...args: Parameters<Stub.ObjectStore["get"]>) => {
          const before = nodes.calls;
          const bytes = made.get(...args);
          if (bytes && nodes.calls === before) log("without asking the data nodes");
          return bytes;
        },
        startUpload: (name: string, to: string) => void ids.set(name, made.createUpload(to)),
        uploadPart,
        completeUpload: (name: string, count: number) => made.completeUpload(idOf(name), count),
        abortUpload: (name: string) => made.abortUpload(idOf(name)),
        failingPut: (to: string, bytes: string) => failing(() => made.put(to, bytes)),
        failingUploadPart: (...args: Parameters<typeof uploadPart>) =>
          failing(() => uploadPart(...args)),
        storedBytes: () => nodes.storedBytes,
      });
    },
    { ignores: ["put"], throws: ["NodesDownError"] },
  );
  const likeNaive = store.against(() => new NaiveStore());

  check.model(
    "whole-objects",
    {
      claim: "get returns the last body that was put, or a slice of it",
      rule: [1, 2],
      points: 15,
      runs: 30,
    },
    mixed.only("put", "delete", "get"),
    likeNaive,
  );

  check.model(
    "uploads",
    {
      claim: "an upload appears when it is completed, as its parts in order",
      rule: [2, 3, 4],
      points: 25,
    },
    mixed.only(...uploading, "get").with({ stories: everyRange }),
    likeNaive,
  );

  check.model(
    "no-garbage",
    {
      claim: "the data nodes hold just the objects and the open uploads",
      rule: 5,
      points: 20,
      cases: sizeCases({ ObjectStore }),
    },
    mixed.only(...uploading, "storedBytes"),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "a write that fails changes nothing, and every other call takes full effect",
      rule: [1, 4, 5, 6],
      points: 22,
      runs: 60,
      swarmRuns: 80,
    },
    mixed,
    likeNaive,
  );

  check.vector(
    "many-parts",
    {
      claim: "parts are joined by number, and a range may span any of them",
      rule: [2, 4],
      points: 10,
    },
    [{ parts: 3 }, { parts: 12 }, { parts: 10_000 }],
    ({ parts }) => {
      const made = new ObjectStore(new MemoryNodes());
      const id = made.createUpload("a");
      for (let i = parts; i >= 1; i -= 1) made.uploadPart(id, i, `${i},`);
      equal(made.completeUpload(id, parts), true, `completeUpload(id, ${parts})`);
      const whole = Array.from({ length: parts }, (_, i) => `${i + 1},`).join("");
      for (const start of [0, 1, 3, whole.length - 3]) {
        const what = `get("a", ${start}, ${start + 30}) of the parts "1,", "2,", …, sent last to first`;
        equal(made.get("a", start, start + 30), whole.slice(start, start + 30), what);
      }
      equal(made.get("a")?.length, whole.length, 'the length of get("a")');
    },
  );

  check.refuses(
    "bad-part",
    { claim: "a part number outside its range is a RangeError", rule: 8, points: 4, polish: true },
    {
      given: () => {
        const nodes = new MemoryNodes();
        const made = new ObjectStore(nodes);
        const id = made.createUpload("a");
        return {
          nodes,
          uploadPart: (_: "U", number: number, bytes: string) => made.uploadPart(id, number, bytes),
        };
      },
      unchanged: ({ nodes }) => nodes.storedBytes,
      RangeError: notIntegersIn(1, 10_000).map((number) => call("uploadPart", "U", number, "abc")),
    },
  );

  check.model(
    "odd-keys",
    { claim: "any string is a key", rule: 8, points: 4, runs: 30, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );
});
