/** Budgets of object-store: the traffic to the data nodes for one object of 100 parts. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/storage/object-store/stub.ts";
import { MemoryNodes } from "./data-nodes.ts";

function uploaded({ ObjectStore }: typeof Stub, nodes: MemoryNodes): Stub.ObjectStore {
  const store = new ObjectStore(nodes);
  const id = store.createUpload("video");
  for (let part = 1; part <= 100; part += 1) store.uploadPart(id, part, "x".repeat(1_000));
  store.completeUpload(id, 100);
  return store;
}

function readRanges(subject: typeof Stub, strideBytes = 990, lengthBytes = 50): MemoryNodes {
  const nodes = new MemoryNodes();
  const store = uploaded(subject, nodes);
  [nodes.bytesMoved, nodes.calls] = [0, 0];
  for (let i = 0; i < 100; i += 1)
    store.get("video", i * strideBytes, i * strideBytes + lengthBytes);
  return nodes;
}

export const bench = defineBench<typeof Stub>("object-store", {
  counts: [
    {
      id: "upload-bytes",
      rule: 7,
      what: "bytes moved to upload and complete 100 parts of 1 KB",
      maxRatio: 1.25,
      run: (subject, counter) => {
        const nodes = new MemoryNodes();
        uploaded(subject, nodes);
        counter.add("bytes", nodes.bytesMoved);
      },
    },
    {
      id: "range-bytes",
      rule: 7,
      what: "bytes moved to read 100 ranges of 50 bytes from that object",
      maxRatio: 1.25,
      run: (subject, counter) => counter.add("bytes", readRanges(subject).bytesMoved),
    },
    {
      id: "range-calls",
      rule: 7,
      what: "calls to the data nodes for those ranges",
      maxRatio: 3,
      run: (subject, counter) => counter.add("calls", readRanges(subject).calls),
    },
    {
      id: "whole-parts",
      rule: 7,
      what: "calls to the data nodes to read each of those parts as a range",
      maxRatio: 1.25,
      run: (subject, counter) => counter.add("calls", readRanges(subject, 1_000, 1_000).calls),
    },
    {
      id: "edit-bytes",
      rule: 7,
      what: "bytes moved to put that object again with 50 bytes changed",
      maxRatio: 1.25,
      run: (subject, counter) => {
        const nodes = new MemoryNodes();
        const store = uploaded(subject, nodes);
        nodes.bytesMoved = 0;
        store.put("video", "y".repeat(50).padStart(100_000, "x"));
        counter.add("bytes", nodes.bytesMoved);
      },
    },
  ],
});
