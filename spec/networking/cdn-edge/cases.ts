import { equal, FRAGILE_TEXT, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/networking/cdn-edge/stub.ts";

export function variantCases({ CdnEdge }: Pick<typeof Stub, "CdnEdge">): WorkedCases {
  return {
    "300 variants of a path, with two different lists in vary, are all kept, and all purged":
      async () => {
        let fetches = 0;
        const edge = new CdnEdge({
          clock: { now: () => 0 },
          fetch: async () => ({
            body: `v${fetches++}`,
            cacheControl: "max-age=10",
            vary: fetches % 2 === 0 ? ["x", "y"] : ["x"],
            ageMs: 0,
          }),
        });
        const bodyFor = async (x: number): Promise<string> =>
          (await edge.get("a", { x: `${x}` })).body;
        for (const x of upTo(300)) equal(await bodyFor(x), `v${x}`, "a new variant");
        const sample = [0, 1, 150, 299];
        for (const x of sample) equal(await bodyFor(x), `v${x}`, `variant ${x}, asked for again`);
        edge.purge("a");
        for (const [i, x] of sample.entries())
          equal(await bodyFor(x), `v${300 + i}`, `variant ${x}, after the purge`);
      },
    "a body with escapes, spaces and accents is fetched, and then served from the cache":
      async () => {
        const edge = new CdnEdge({
          clock: { now: () => 0 },
          fetch: async () => ({
            body: FRAGILE_TEXT,
            cacheControl: "max-age=10",
            vary: [],
            ageMs: 0,
          }),
        });
        for (const which of ["first", "second"])
          equal((await edge.get("a", {})).body, FRAGILE_TEXT, `the ${which} body`);
      },
    "responses vary by x and y, and requests that only look alike get their own": async () => {
      const requests: Stub.RequestHeaders[] = [
        { x: "a", y: "bc", authorization: "" },
        { x: "a", y: "bc" },
        { x: "ab", y: "c" },
        { x: "A", y: "bc" },
        { x: "bc", y: "a" },
        { x: "a" },
        { y: "a" },
      ];
      let fetches = 0;
      const edge = new CdnEdge({
        clock: { now: () => 0 },
        fetch: async () => ({
          body: `v${fetches++}`,
          cacheControl: "max-age=10",
          vary: ["x", "y"],
          ageMs: 0,
        }),
      });
      for (const [i, headers] of requests.entries())
        equal(
          (await edge.get("a", headers)).body,
          `v${i}`,
          `the last body for ${JSON.stringify(requests.slice(0, i + 1))}`,
        );
    },
  };
}
