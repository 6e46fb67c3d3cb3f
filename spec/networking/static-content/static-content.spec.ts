/** Properties of `static-content`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { construct, defineSpec, equal, holds, stringify } from "kata/harness";
import type * as Stub from "../../../katas/networking/static-content/stub.ts";
import { fileCases } from "./cases.ts";
import {
  between,
  DATES,
  type Exchange,
  exchanges,
  fileSizes,
  NEAR_VERSIONS,
  NodeBuffer,
  ODD_HEADERS,
  onward,
  OTHER_RANGES,
  PLAIN,
  ranges,
  suffix,
  TAG_LISTS,
  VERSIONS,
} from "./inputs.ts";
import { get, judgeExchange, tagOf } from "./judge.ts";
import { bytesOf, fileWith, snapshot } from "./model.ts";
import { NEAR_HEADERS, NEAR_IF_RANGES, NEAR_ROUTES } from "./near-misses.ts";

defineSpec<typeof Stub>("static-content", ({ StaticServer }, check) => {
  const serve = (changes: Partial<Stub.StaticFile>): Stub.StaticServer =>
    new StaticServer({ "/a": fileWith(changes) });

  const judge = (exchange: Exchange): void =>
    judgeExchange(serve({ body: bytesOf(exchange.fileSize) }), exchange);

  check.vector(
    "routing",
    {
      claim: "the path is checked first, then the method, then everything else",
      rule: [1, 7],
      points: 5,
    },
    [
      ...["/b", "/A", "/a/", "/a?x", "a", ""].map((path) => ({
        method: "GET",
        path,
        status: 404,
      })),
      { method: "POST", path: "/b", status: 404 },
      ...["POST", "PUT", "OPTIONS", "get"].map((method) => ({ method, path: "/a", status: 405 })),
      ...NEAR_ROUTES,
    ],
    ({ method, path, status }) => {
      for (const headers of [{}, { "if-none-match": "*" }]) {
        const response = serve({}).handle({ method, path, headers });
        equal(response.status, status, `the status with the headers ${stringify(headers)}`);
        equal(response.body.length, 0, "the length of the body");
        if (status === 405) equal(response.headers["allow"], "GET, HEAD", "allow");
      }
    },
  );

  check.vector(
    "cache-control",
    { claim: "cache-control says how long a copy may be used without asking", rule: 8, points: 8 },
    [
      { file: {}, expected: "no-cache" },
      { file: { immutable: true }, expected: "no-cache" },
      { file: { maxAgeSeconds: 0 }, expected: "public, max-age=0" },
      { file: { maxAgeSeconds: 60, immutable: false }, expected: "public, max-age=60" },
      {
        file: { maxAgeSeconds: 31_536_000, immutable: true },
        expected: "public, max-age=31536000, immutable",
      },
      ...[0, 49, 2 ** 32 + 1].map((maxAgeSeconds) => ({
        file: { maxAgeSeconds, immutable: true },
        expected: `public, max-age=${maxAgeSeconds}, immutable`,
      })),
    ],
    ({ file, expected }) => {
      for (const headers of [{}, { "if-none-match": "*" }, { range: "bytes=0-0" }]) {
        equal(
          get(serve(file), headers).headers["cache-control"],
          expected,
          `cache-control for ${stringify(headers)}`,
        );
      }
    },
  );

  check.vector(
    "not-modified",
    {
      claim: "a tag decides alone whether a copy is good, and a date only without one",
      rule: [2, 3, 8],
      points: 16,
    },
    [
      PLAIN,
      ...TAG_LISTS.map((tags) => ({ ...PLAIN, "if-none-match": tags })),
      ...DATES.map((date) => ({ ...PLAIN, "if-modified-since": date })),
      ...TAG_LISTS.flatMap((tags) =>
        DATES.map((date) => ({ ...PLAIN, "if-none-match": tags, "if-modified-since": date })),
      ),
    ],
    judge,
  );

  check.property(
    "ranges",
    {
      claim: "a range gets those of its bytes that exist",
      rule: [4, 6, 8],
      points: 22,
      runs: 200,
      once: [
        ...[between(0, 0), between(9, 10), between(2, 10), onward(10), suffix(0), suffix(11)].map(
          (range) => ({ ...PLAIN, range }),
        ),
        { ...PLAIN, fileSize: 0, range: suffix(1) },
        { ...PLAIN, fileSize: 140_000, range: onward(139_000) },
      ].map((exchange) => fc.constant(exchange)),
    },
    fc.record({ fileSize: fileSizes, method: fc.constant("GET"), range: ranges }),
    judge,
  );

  check.vector(
    "other-ranges",
    {
      claim: "several ranges, another unit or a backward range get the whole file",
      rule: 4,
      points: 4,
    },
    OTHER_RANGES.map((range) => ({ ...PLAIN, range })),
    judge,
  );

  check.vector(
    "if-range",
    {
      claim: "a range is sent only from the very version that the client names",
      rule: 5,
      points: 10,
    },
    [...VERSIONS, ...NEAR_VERSIONS]
      .flatMap((version) => [
        { ...PLAIN, "if-range": version },
        ...[onward(5), onward(50)].map((range) => ({ ...PLAIN, "if-range": version, range })),
      ])
      .concat(NEAR_IF_RANGES),
    judge,
  );

  check.property(
    "matches-model",
    {
      claim: "the rules apply in order, for any mix of headers and for HEAD",
      rule: [2, 3, 4, 5, 6, 7],
      points: 10,
      runs: 200,
    },
    exchanges,
    judge,
  );

  check.vector(
    "tags",
    {
      claim: "a tag depends on every byte, and not on the date or the server",
      rule: 9,
      points: 10,
    },
    [
      { a: [1, 2, 3], b: [1, 2, 4] },
      { a: [1, 2, 3], b: [2, 1, 3] },
      { a: [255], b: [254] },
      { a: [1, 11], b: [11, 1] },
      { a: [7], b: [7, 0] },
      { a: [], b: [7] },
      ...[0, 70_001, 139_999].map((position) => ({ size: 140_000, position })),
    ],
    (row) => {
      const [a, b] =
        "size" in row
          ? [bytesOf(row.size), bytesOf(row.size).with(row.position, 255)]
          : [Uint8Array.from(row.a), Uint8Array.from(row.b)];
      const etag = tagOf(serve({ body: a }));
      const [same, other] = [tagOf(serve({ body: a, modifiedAtMs: 0 })), tagOf(serve({ body: b }))];
      equal(same, etag, "the tag of the same bytes with another date");
      holds(other !== etag, "the tag of different bytes", `anything but ${etag}`, other);
    },
  );

  check.vector(
    "many-files",
    {
      claim: "one server answers request after request, each from the right file",
      rule: [1, 6, 8],
      points: 5,
      cases: fileCases({ StaticServer }),
    },
    [{ files: 2 }, { files: 400 }],
    ({ files }) => {
      const paths = Array.from({ length: files }, (_, i) => `/${i}`);
      const server = new StaticServer(
        Object.fromEntries(paths.map((path, i) => [path, fileWith({ body: bytesOf(i + 1) })])),
      );
      for (const [i, path] of paths.entries()) {
        const part = server.handle({ method: "GET", path, headers: { range: "bytes=-1" } });
        equal(
          part.headers["content-range"],
          `bytes ${i}-${i}/${i + 1}`,
          `content-range for the last byte of ${path}`,
        );
        const whole = server.handle({ method: "GET", path, headers: {} });
        const actual = [
          whole.status,
          whole.headers["content-length"],
          whole.headers["content-range"],
        ];
        equal(
          actual,
          [200, String(i + 1), undefined],
          `status, content-length and content-range for all of ${path} afterward`,
        );
      }
    },
  );

  check.vector(
    "odd-requests",
    {
      claim: "malformed headers are ignored, and no path is special",
      rule: 13,
      points: 4,
      polish: true,
    },
    [
      ...ODD_HEADERS.map((odd) => ({ ...PLAIN, ...odd })),
      { path: "constructor" },
      { path: "__proto__" },
      ...NEAR_HEADERS,
    ],
    (row) => {
      if (!("path" in row)) return judge(row);
      equal(serve({}).handle({ method: "GET", ...row, headers: {} }).status, 404, "the status");
    },
  );

  check.vector(
    "no-sharing",
    {
      claim: "neither the caller nor another server can change a file",
      rule: 10,
      points: 4,
      polish: true,
    },
    ["Uint8Array", "Buffer"].flatMap((body) =>
      [{}, { range: "bytes=2-5" }, { "if-none-match": "*" }].map((headers) => ({ body, headers })),
    ),
    ({ body, headers }) => {
      const expected = snapshot(get(serve({}), headers));
      const around = Uint8Array.of(9, ...bytesOf(10), 9);
      const file = {
        ...fileWith({}),
        body: (body === "Buffer" ? new NodeBuffer(around) : around).subarray(1, 11),
      };
      const files: Record<string, Stub.StaticFile> = {
        "/b": fileWith({ body: bytesOf(3) }),
        "/a": file,
      };
      const server = new StaticServer(files);
      file.body.fill(0);
      Object.assign(file, { contentType: "spoiled", modifiedAtMs: 0, maxAgeSeconds: 1 });
      files["/a"] = files["/b"]!;
      get(serve({ body: bytesOf(7) }));
      server.handle({ method: "GET", path: "/b", headers });

      const first = get(server, headers);
      equal(snapshot(first), expected, "the response after the caller changed the files");
      first.body.fill(0);
      for (const name of Object.keys(first.headers)) Reflect.set(first.headers, name, "spoiled");
      equal(
        snapshot(get(server, headers)),
        expected,
        "the response after the caller changed the one before",
      );
    },
  );

  check.refuses(
    "bad-input",
    { claim: "a file with a bad number is a RangeError", rule: 11, points: 2, polish: true },
    {
      given: () => ({ StaticServer }),
      RangeError: [-1, 0.5, Number.NaN, Infinity]
        .flatMap((bad) => [{ modifiedAtMs: bad }, { maxAgeSeconds: bad }])
        .map((bad) => construct("StaticServer", { "/a": fileWith({ body: bytesOf(0), ...bad }) })),
    },
  );
});
