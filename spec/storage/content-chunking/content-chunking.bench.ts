/** Budgets of content-chunking: what versions of one file cost, and a put into a large store. */
import { defineBench } from "kata/harness";
import { hash32, SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/storage/content-chunking/stub.ts";

const chunking: Stub.Chunking = {
  windowSize: 8,
  minSize: 64,
  maxSize: 1_024,
  isBoundary: (window) => hash32(window, 0) % 128 === 0,
};

function remoteOf(onUpload?: (chunk: string) => void): Stub.Remote {
  return {
    digest: (chunk) => `#${chunk}`,
    upload: (_, chunk) => onUpload?.(chunk),
    download: (hash) => hash.slice(1),
    remove: () => undefined,
  };
}

function randomFile(random: SeededRandom): string {
  return Array.from({ length: 20_000 }, () => random.below(36).toString(36)).join("");
}

export const bench = defineBench<typeof Stub>("content-chunking", {
  counts: [
    {
      id: "edit-bytes",
      rule: 6,
      what: "bytes uploaded for a 20 KB file and 20 one-byte inserts",
      maxRatio: 1.25,
      run: ({ ChunkStore }, counter) => {
        const random = new SeededRandom(1);
        const remote = remoteOf((chunk) => counter.add("bytes", chunk.length));
        const store = new ChunkStore(remote, chunking);
        let data = randomFile(random);
        store.put("file", data);
        for (let i = 0; i < 20; i += 1) {
          const at = random.below(data.length);
          data = `${data.slice(0, at)}!${data.slice(at)}`;
          store.put("file", data);
        }
      },
    },
    {
      id: "read-downloads",
      rule: 3,
      what: "downloads to read a 20 KB file once",
      maxRatio: 1.25,
      run: ({ ChunkStore }, counter) => {
        const store = new ChunkStore(counter.watch(remoteOf(), ["download"]), chunking);
        store.put("file", randomFile(new SeededRandom(1)));
        store.get("file");
      },
    },
  ],
  growth: [
    {
      id: "put-grows",
      rule: 6,
      what: "replacing a small file, by number of files",
      sizes: [100, 500, 2_500],
      maxExcess: 0.5,
      setup: ({ ChunkStore }, size) => {
        const store = new ChunkStore(remoteOf(), { ...chunking, isBoundary: () => false });
        for (let i = 0; i < size; i += 1) store.put(`file ${i}`, `content ${i}`);
        let version = 0;
        return () => {
          for (let i = 0; i < 100; i += 1) store.put(`file ${i}`, `version ${(version += 1)}`);
        };
      },
    },
  ],
});
