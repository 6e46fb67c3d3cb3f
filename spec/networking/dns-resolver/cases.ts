import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/networking/dns-resolver/stub.ts";

export function cachedAliasCases({ Resolver }: Pick<typeof Stub, "Resolver">): WorkedCases {
  return {
    "with one query and two aliases allowed, the chain c3, c2, c1, c0 is resolved from its end":
      async () => {
        const resolver = new Resolver({
          clock: { now: () => 0 },
          rootServers: ["192.0.2.53"],
          maxQueries: 1,
          maxAliases: 2,
          transport: {
            query: async (_server, name) => {
              const link = Number(name[1]);
              const record: Stub.ResourceRecord =
                link === 0
                  ? { name, ttl: 60, type: "A", data: "192.0.2.1" }
                  : { name, ttl: 60, type: "CNAME", data: `c${link - 1}` };
              return {
                rcode: "NOERROR",
                authoritative: true,
                answers: [record],
                authority: [],
                additional: [],
              };
            },
          },
        });
        for (const [i, rcode] of ["NOERROR", "NOERROR", "NOERROR", "SERVFAIL"].entries())
          equal((await resolver.resolve(`c${i}`, "A")).rcode, rcode, `the rcode for c${i}`);
      },
  };
}
