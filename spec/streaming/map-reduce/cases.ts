/** Worked cases of `map-reduce`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/streaming/map-reduce/stub.ts";

export function jobCases({ Master }: Pick<typeof Stub, "Master">): WorkedCases {
  return {
    "one worker fails the only map 1,100 times": () => {
      const master = new Master({ clock: { now: () => 0 }, splits: 1, parts: 1 });
      for (const i of upTo(1_100)) {
        equal(master.assign("a")?.kind, "map", `the task after ${i} failures`);
        master.fail("a");
      }
    },
  };
}

export function lossCases({ Master }: Pick<typeof Stub, "Master">): WorkedCases {
  return {
    "a finishes 20,000 maps and is lost, and b repeats them": () => {
      const master = new Master({ clock: { now: () => 0 }, splits: 20_000, parts: 1 });
      for (const worker of ["a", "b"]) {
        let maps = 0;
        for (const _ of upTo(20_000))
          if (master.assign(worker)?.kind === "map" && master.finish(worker)) maps += 1;
        equal(maps, 20_000, `the maps that ${worker} won`);
        master.lose("a");
      }
      equal(master.assign("b")?.kind, "reduce", "the next task");
    },
  };
}

export function backupCases({ Master }: Pick<typeof Stub, "Master">): WorkedCases {
  return {
    "without backupAfterMs, the only map runs for 10^15 ms": () => {
      let nowMs = 0;
      const master = new Master({ clock: { now: () => nowMs }, splits: 1, parts: 1 });
      master.assign("a");
      nowMs = 1e15;
      equal(master.assign("b"), undefined, "the task of a second worker");
    },
    "1,100 maps are all slow, and as many more workers ask": () => {
      let nowMs = 0;
      const master = new Master({
        clock: { now: () => nowMs },
        splits: 1_100,
        parts: 1,
        backupAfterMs: 5,
      });
      for (const i of upTo(1_100)) master.assign(`a${i}`);
      nowMs = 5;
      for (const i of upTo(1_100)) equal(master.assign(`b${i}`)?.kind, "map", `backup ${i + 1}`);
    },
  };
}
