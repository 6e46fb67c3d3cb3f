import fresh from "fresh";
import type * as Stub from "../../../../../katas/networking/static-content/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "only decides; here its caller adds the same 304 response";

const file = {
  body: new Uint8Array(1_000),
  contentType: "text/css",
  modifiedAtMs: 784_111_777_000,
};
const date = new Date(file.modifiedAtMs).toUTCString();

function contest(
  id: string,
  what: string,
  headersFor: (etag: string) => Record<string, string>,
): Contest<typeof Stub> {
  const requests = (etag: string): Stub.StaticRequest[] =>
    Array.from({ length: 200 }, () => ({ method: "GET", path: "/a", headers: headersFor(etag) }));
  return {
    id,
    what,
    reference: ({ StaticServer }) => {
      const server = new StaticServer({ "/a": file });
      const all = requests(
        server.handle({ method: "GET", path: "/a", headers: {} }).headers["etag"]!,
      );
      return () => all.map((request) => server.handle(request));
    },
    peer: () => {
      const etag = '"1a2b3c4d"';
      const [files, all] = [new Map([["/a", { etag, date }]]), requests(etag)];
      return () =>
        all.map((request) => {
          const found = files.get(request.path)!;
          const headers = {
            etag: found.etag,
            "last-modified": found.date,
            "cache-control": "no-cache",
          };
          return {
            status: fresh(request.headers, headers) ? 304 : 200,
            headers,
            body: new Uint8Array(),
          };
        });
    },
  };
}

export const contests = [
  contest("by-tag", "200 requests with a current tag", (etag) => ({ "if-none-match": etag })),
  contest("by-date", "200 requests with a current date", () => ({ "if-modified-since": date })),
];
