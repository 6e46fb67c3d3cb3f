/** Worked cases of `content-chunking`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/storage/content-chunking/stub.ts";
import { chunkingOf } from "./model.ts";

const chunking = chunkingOf({ boundary: "-", minSize: 1, maxSize: 9 });

function remoteOn(chunks: Map<string, string>): Stub.Remote {
  return {
    digest: (chunk) => `#${chunk}`,
    upload: (hash, chunk) => void chunks.set(hash, chunk),
    download: (hash) => chunks.get(hash) ?? "(missing chunk)",
    remove: (hash) => void chunks.delete(hash),
  };
}

export function sizeCases({ ChunkStore }: Pick<typeof Stub, "ChunkStore">): WorkedCases {
  return {
    '"a" uses a chunk once and "b" uses it 70,000 times; both are deleted, "b" first': () => {
      const chunks = new Map<string, string>();
      const store = new ChunkStore(remoteOn(chunks), chunking);
      store.put("a", "-");
      store.put("b", "-".repeat(70_000));
      equal(store.get("b")?.length, 70_000, 'the length of get("b")');
      store.delete("b");
      equal(chunks.size, 1, "remote chunks after the first delete");
      store.delete("a");
      equal(chunks.size, 0, "remote chunks after the second");
    },
    "12,000 files have a chunk each, and a copy of the first is put and deleted": () => {
      const chunks = new Map<string, string>();
      const store = new ChunkStore(remoteOn(chunks), chunking);
      for (const i of upTo(12_000)) store.put(`f${i}`, `${i}`);
      store.put("copy", "0");
      store.delete("copy");
      equal(chunks.size, 12_000, "remote chunks");
      equal(store.get("f0"), "0", "the first file");
    },
  };
}
