/** Grades content-chunking on short texts, whose boundaries a reader can see. */
import fc from "fast-check";
import {
  arg,
  defineSpec,
  equal,
  FRAGILE_TEXT,
  inSwarm,
  scripts,
  stringify,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/storage/content-chunking/stub.ts";
import { sizeCases } from "./cases.ts";
import { chunkingOf, NaiveStore, naiveSplit, type Setup } from "./model.ts";

const texts = fc
  .tuple(
    fc.string({ unit: fc.constantFrom("a", "-", "b"), maxLength: 30, size: "max" }),
    inSwarm<string>(
      fc.constantFrom("-", "a-", "--", "-a-"),
      fc.string({ unit: fc.constantFrom("a", "-"), minLength: 1, maxLength: 6 }),
    ),
    fc.nat(3),
    fc.nat(6),
  )
  .map(([data, boundary, slack, spread]) => {
    const minSize = boundary.length + slack;
    return { data, boundary, minSize, maxSize: minSize + spread };
  });

const name = arg.key();
/** A character stands for one byte. */
const fragileBytes = FRAGILE_TEXT.replaceAll(/[^ -ÿ]/g, "");
const content = arg.oneOf(
  ["a-b-", "a-c-", "a-a-", "c-", "b-a-b-d", "xxxxxxxxx"],
  ["", "A-a-", "a,b:c| d", "é\0ÿ-", fragileBytes],
);
const mixed = scripts<Setup>({
  setup: { boundary: ["-"], minSize: [2, 3], maxSize: [4] },
  writes: { put: [4, name, content], uploadsOfPut: [3, name, content], delete: [3, name] },
  reads: { get: [3, name], remoteChunks: 2 },
  maxSize: 300,
  historySteps: 500,
});

defineSpec<typeof Stub>("content-chunking", ({ split, ChunkStore }, check) => {
  const store = system(
    { ChunkStore },
    (it, setup: Setup, { log }) => {
      const chunks = new Map<string, string>();
      let uploads: string[] = [];
      let downloads = 0;
      const remote: Stub.Remote = {
        digest: (chunk) => `#${chunk}`,
        upload: (hash, chunk) => {
          if (hash !== `#${chunk}`) log(`uploads ${stringify(chunk)} under a wrong hash`);
          chunks.set(hash, chunk);
          uploads.push(chunk);
        },
        download: (hash) => {
          downloads += 1;
          return chunks.get(hash) ?? "(missing chunk)";
        },
        remove: (hash) => void chunks.delete(hash),
      };
      const made = new it.ChunkStore(remote, chunkingOf(setup));
      return withSteps(made, {
        uploadsOfPut: (file: string, data: string) => {
          uploads = [];
          made.put(file, data);
          return uploads.toSorted();
        },
        get: (file: string) => {
          downloads = 0;
          const data = made.get(file);
          if (data && downloads === 0) log("without a download");
          return data;
        },
        remoteChunks: () => [...chunks.values()].toSorted(),
      });
    },
    { ignores: ["put"] },
  );
  const likeNaive = store.against((setup) => new NaiveStore(setup));

  check.property(
    "cuts",
    {
      claim: "a chunk ends at the first boundary that its size limits allow",
      rule: [1, 2],
      points: 35,
      runs: 300,
      once: [49, 100, 300].map((size) => {
        const boundary = "-".padEnd(size, "a");
        return fc.constant({
          data: `b${boundary}${boundary}b`,
          boundary,
          minSize: size,
          maxSize: 3 * size,
        });
      }),
    },
    texts,
    ({ data, ...setup }) =>
      equal(split(data, chunkingOf(setup)), naiveSplit(data, setup), `split(${stringify(data)})`),
  );

  check.model(
    "matches-model",
    {
      claim: "files read back whole, and each chunk is kept just while a file uses it",
      rule: [3, 4, 5],
      points: 30,
      runs: 60,
      swarmRuns: 60,
      cases: sizeCases({ ChunkStore }),
    },
    mixed,
    likeNaive,
  );

  check.model(
    "uploads-once",
    {
      claim: "a put uploads only the chunks that were not there before it, once each",
      rule: 4,
      points: 22,
      runs: 40,
    },
    mixed.only("uploadsOfPut", "delete"),
    likeNaive,
  );

  check.vector(
    "large-files",
    { claim: "a file may have any number of chunks, of any size", rule: [1, 2], points: 5 },
    [
      { repeats: "ab-", times: 130_000, boundary: "-", minSize: 2, maxSize: 4, chunks: 130_000 },
      { repeats: "a", times: 140_001, boundary: "-", minSize: 60_000, maxSize: 70_000, chunks: 3 },
      { repeats: "a", times: 70_000, boundary: "-", minSize: 69_000, maxSize: 2 ** 32, chunks: 1 },
    ],
    ({ repeats, times, chunks, ...setup }) =>
      equal(split(repeats.repeat(times), chunkingOf(setup)).length, chunks, "the number of chunks"),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a store", rule: 7, points: 4, runs: 15, polish: true },
    mixed.withoutSweep(),
    store,
  );

  check.model(
    "odd-names",
    { claim: "any string is a name", rule: 7, points: 4, runs: 30, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );
});
