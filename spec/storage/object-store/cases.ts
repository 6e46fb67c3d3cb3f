/** Worked cases of `object-store`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/storage/object-store/stub.ts";
import { MemoryNodes, NodesDownError } from "./data-nodes.ts";

export function sizeCases({ ObjectStore }: Pick<typeof Stub, "ObjectStore">): WorkedCases {
  return {
    "12,000 uploads of one byte are open at once, and then all are completed": () => {
      const nodes = new MemoryNodes();
      const store = new ObjectStore(nodes);
      const ids: string[] = [];
      for (const i of upTo(12_000)) {
        ids.push(store.createUpload(`k${i}`));
        store.uploadPart(ids[i]!, 1, "x");
      }
      for (const i of upTo(12_000)) equal(store.completeUpload(ids[i]!, 1), true, "completeUpload");
      equal(nodes.storedBytes, 12_000, "stored bytes");
    },
    "an upload of 10,000 parts is completed with a count of 5,000, and its object is deleted":
      () => {
        const nodes = new MemoryNodes();
        const store = new ObjectStore(nodes);
        const id = store.createUpload("a");
        for (const i of upTo(10_000)) store.uploadPart(id, i + 1, "x");
        store.completeUpload(id, 5_000);
        store.delete("a");
        equal(nodes.storedBytes, 0, "stored bytes");
      },
    "a put has 11 MB, and the data nodes fail after one write": () => {
      const nodes = new MemoryNodes();
      const write = nodes.write.bind(nodes);
      nodes.write = (bytes) => {
        nodes.refusesWrites = nodes.calls > 0;
        return write(bytes);
      };
      const store = new ObjectStore(nodes);
      try {
        store.put("a", "x".repeat(11e6));
      } catch (error) {
        if (!(error instanceof NodesDownError)) throw error;
        return equal(nodes.storedBytes, 0, "stored bytes after the failed put");
      }
      equal(nodes.storedBytes, 11e6, "stored bytes");
    },
  };
}
