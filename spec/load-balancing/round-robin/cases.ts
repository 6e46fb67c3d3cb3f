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
    "three quarters into a round of 400 or 3,000 backends, the first 70% leave": () => {
      for (const size of [400, 3_000]) {
        const ids = Array.from({ length: size }, (_, i) => `${i}`);
        const [picked, gone] = [(size * 3) / 4, (size * 7) / 10];
        const pool = new RoundRobin([...ids]);
        for (const _ of upTo(picked)) pool.pick();
        for (const i of upTo(gone)) pool.remove(ids[i]!);
        for (const id of [...ids.slice(picked), ...ids.slice(gone)])
          equal(pool.pick(), id, `the next pick, of ${size} backends at first`);
      }
    },
    "1,100,000 picks from three backends that never change": () => {
      const ids = ["a", "b", "c"];
      const pool = new RoundRobin([...ids]);
      for (const thousands of upTo(1_100)) {
        for (let i = 1_000 * thousands; i < 1_000 * (thousands + 1); i += 1) {
          const id = pool.pick();
          if (id !== ids[i % 3]) equal(id, ids[i % 3], `pick ${i + 1}`);
        }
      }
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
