/** Budgets of `static-content`. Only growth is limited: a request is too quick for a fair ratio. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/networking/static-content/stub.ts";

export const bench = defineBench<typeof Stub>("static-content", {
  workloads: [],
  growth: [
    {
      id: "requests-grow",
      rule: 12,
      what: "a 304, a HEAD and a range of 32 bytes, by file size",
      sizes: [1_000, 30_000, 1_000_000],
      maxExcess: 0.4,
      setup: ({ StaticServer }, size) => {
        const body = new Uint8Array(size).map((_, i) => i);
        const server = new StaticServer({
          "/a": { body, contentType: "video/mp4", modifiedAtMs: 0 },
        });
        const send = (method: string, headers: Record<string, string>): Stub.StaticResponse =>
          server.handle({ method, path: "/a", headers });
        const etag = send("HEAD", {}).headers["etag"]!;
        return () => {
          for (let i = 0; i < 20; i += 1) {
            send("GET", { "if-none-match": etag });
            send("HEAD", {});
            send("GET", { range: `bytes=${i}-${i + 31}` });
          }
        };
      },
    },
  ],
});
