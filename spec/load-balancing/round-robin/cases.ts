import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/round-robin/stub.ts";

export function sizeCases({ RoundRobin }: Pick<typeof Stub, "RoundRobin">): WorkedCases {
  return {
    'of 12,000 backends, "1" leaves': () => {
      const size = 12_000;
      const pool = new RoundRobin(Array.from({ length: size }, (_, i) => `${i}`));
      pool.remove("1");
      equal(pool.pick(), "0", "the first pick");
      for (const i of upTo(size - 1)) equal(pool.pick(), `${(i + 2) % size}`, "the next pick");
    },
    "130,000 backends join, and one of them leaves": () => {
      const pool = new RoundRobin();
      for (const i of upTo(130_000)) pool.add(`${i}`);
      pool.remove("1");
      const round = new Set<string | undefined>();
      for (const _ of upTo(129_999)) round.add(pool.pick());
      equal(
        [pool.size, round.size, round.has("1")],
        [129_999, 129_999, false],
        '[size, backends in one round, whether "1" is among them]',
      );
    },
    "70,000 picks from three backends, with another joining and leaving before each of the first 12,000":
      () => {
        const ids = ["a", "b", "c"];
        const pool = new RoundRobin([...ids]);
        for (const i of upTo(awkward.PAST_CAPS.entries)) {
          if (i < awkward.PAST_CAPS.batch) {
            pool.add("x");
            pool.remove("x");
          }
          equal(pool.pick(), ids[i % 3], "the next pick");
        }
      },
  };
}
