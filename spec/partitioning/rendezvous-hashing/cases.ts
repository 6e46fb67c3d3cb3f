/** Worked cases of `rendezvous-hashing`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/rendezvous-hashing/stub.ts";
import { HASHES } from "./inputs.ts";

export function nearTieCases({ Rendezvous }: Pick<typeof Stub, "Rendezvous">): WorkedCases {
  return {
    "two nodes of equal weight have hashes that differ by 1": () => {
      for (const base of [1, 2 ** 31, 2 ** 32 - 2])
        for (const weight of [1, 1_000])
          for (const higher of ["A", "B"]) {
            const servers = new Rendezvous({
              hash: (text) => base + Number(text.includes(higher)),
            });
            for (const node of ["A", "B"]) servers.set(node, weight);
            equal(
              servers.pick("k"),
              servers.rank("k")[0],
              `pick against rank, with the weight ${weight} and hashes from ${base}`,
            );
          }
    },
    "1,100 nodes are ranked": () => {
      const servers = new Rendezvous({ hash: HASHES.good });
      for (const i of upTo(1_100)) servers.set(`n${i}`);
      const ranking = servers.rank("k");
      equal(ranking.length, 1_100, "the length of the ranking");
      equal(servers.pick("k"), ranking[0], "pick against rank");
    },
  };
}

export function weightCases({ Rendezvous }: Pick<typeof Stub, "Rendezvous">): WorkedCases {
  return {
    'under a constant hash, "a" and "b" weigh 0.07, and "b" is raised to 0.070001': () => {
      const rankOf = (...members: [string, number][]): string[] => {
        const servers = new Rendezvous({ hash: HASHES.constant });
        for (const member of members) servers.set(...member);
        return servers.rank("k");
      };
      const fresh = rankOf(["a", 0.07], ["b", 0.070_001]);
      equal(
        rankOf(["a", 0.07], ["b", 0.07], ["b", 0.070_001]),
        fresh,
        "the ranking, against a fresh instance",
      );
      equal(
        rankOf(["a", 0.07 * 1_024], ["b", 0.070_001 * 1_024]),
        fresh,
        "the ranking with 1,024 times the weights",
      );
    },
  };
}

export function longKeyCases({ Rendezvous }: Pick<typeof Stub, "Rendezvous">): WorkedCases {
  return {
    "two equal nodes share 50 keys that differ only between 2,100 equal characters on each side":
      () => {
        const servers = new Rendezvous({ hash: HASHES.good });
        for (const node of ["a", "b"]) servers.set(node);
        const padding = "x".repeat(2_100);
        const picks = Array.from({ length: 50 }, (_, i) =>
          servers.pick(`${padding}${i}${padding}`),
        );
        // Fair coins all agree with a chance of 2^-49.
        equal(new Set(picks).size, 2, "nodes that get a key");
      },
  };
}
