import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { crc32, deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { readZip, writeZip } from "./workspace-zip.ts";
import { zipOf } from "../../../graders/fixtures/zip-of.ts";

/**
 * Builds a zip with a different library than kata's. Afterward, "%" in a name is replaced by `odd`, a character that
 * the library would reject.
 */
function archiveOf(files: Record<string, string | Buffer>, odd = "%", isCompressed = true): Buffer {
  const bytes = zipOf(files, { isCompressed });
  return Buffer.from(bytes.toString("latin1").replace(/(?<=attempts.{0,3})%/g, odd), "latin1");
}

/** Incompressible data. */
const NOISE = new Uint8Array(createHash("shake128", { outputLength: 50_000 }).digest());

/** A zip of one file, with changed 16-bit numbers at these offsets of its directory entry (APPNOTE 4.3.12). */
function withEntry(changes: Record<number, number>): Buffer {
  const zip = archiveOf({ "attempts/a/a.ts": "text" });
  for (const [offset, value] of Object.entries(changes))
    zip.writeUInt16LE(value, zip.indexOf("PK\x01\x02") + Number(offset));
  return zip;
}

/** A zip whose directory lists the same data twice. */
function overlapping(): Buffer {
  const zip = archiveOf({ "attempts/a/a.ts": Buffer.from(NOISE) });
  const [entry, end] = [zip.lastIndexOf("PK\x01\x02"), zip.length - 22];
  zip.writeUInt16LE(2, end + 10);
  return Buffer.concat([zip.subarray(0, end), zip.subarray(entry)]);
}

const read = (bytes: Buffer) => readZip(new Blob([new Uint8Array(bytes)]));
const pathsIn = async (bytes: Buffer) => [...(await read(bytes)).files.keys()];

test("a workspace survives a round trip, with its times", async () => {
  const file = { bytes: new TextEncoder().encode("été"), mtimeMs: 1_700_000_000_000 };
  const files = new Map([
    [".kata/history.ndjson", file],
    ["attempts/lru-cache/lru_cache.py", file],
    ["worksheets/試 1.md", file],
    ["attempts/a/empty.ts", { bytes: new Uint8Array(), mtimeMs: 0 }],
    ["attempts/a/noise.ts", { bytes: NOISE, mtimeMs: 1_700_000_001_000 }],
  ]);
  expect(await readZip(await writeZip(files))).toEqual({ files, leftOut: [] });
});

test("only the work is taken, from whichever folder holds it", async () => {
  const zip = archiveOf({
    "home/practice/attempts/a/a.ts": "",
    "home/practice/attempts/.DS_Store": "",
    "home/practice/attempts/node_modules/x/attempts/index.js": "",
    "home/practice/.kata/cache/verify.json": "",
    "home/practice/templates/worksheets/example.md": "",
    "home/practice/.env": "",
    "__MACOSX/attempts/._a.ts": "",
  });
  expect(await pathsIn(zip)).toEqual(["attempts/a/a.ts"]);
  expect(await pathsIn(archiveOf({ "attempts%a%a.ts": "" }, "\\"))).toEqual(["attempts/a/a.ts"]);
});

test("a name in code page 437 and a local time are read", async () => {
  expect(
    await pathsIn(archiveOf({ "attempts/a/%.ts": "", "attempts/a/a.ts": "" }, "\x82")),
  ).toContain("attempts/a/é.ts");
  const { files } = await read(
    withEntry({ 12: (13 << 11) | (5 << 5) | 4, 14: (44 << 9) | (2 << 5) | 29 }),
  );
  expect(files.get("attempts/a/a.ts")?.mtimeMs).toBe(new Date(2024, 1, 29, 13, 5, 8).getTime());
});

test("a file with padding after its data is refused", async () => {
  const withPadding = (bytes: number) => {
    const packed = Buffer.concat([deflateRawSync("text"), Buffer.alloc(bytes)]);
    const zip = zipOf({ "attempts/a/a.ts": packed }, { isCompressed: false });
    const entry = zip.lastIndexOf("PK\x01\x02");
    zip.writeUInt16LE(8, entry + 10);
    zip.writeUInt32LE(crc32("text"), entry + 16);
    zip.writeUInt32LE("text".length, entry + 24);
    return zip;
  };
  expect(await pathsIn(withPadding(0))).toEqual(["attempts/a/a.ts"]);
  await expect(read(withPadding(200_000))).rejects.toThrow("it is damaged");
});

test("a zip with Zip64 records and a comment is read", async () => {
  // Written by Python's zipfile, with its limit for Zip64 set to 0.
  const { files } = await read(
    Buffer.from(
      "UEsDBC0AAAAIAAAAIQDHp4s7//////////8PABQAYXR0ZW1wdHMvYS9hLnRzAQAQAAQAAAAAAAAABgAAAAAAAAArSa0oAQBQSwECLQMtAAAACAAAACEAx6eLO///////////DwAUAAAAAAAAAAAAgAEAAAAAYXR0ZW1wdHMvYS9hLnRzAQAQAAQAAAAAAAAABgAAAAAAAABQSwYGLAAAAAAAAAAtAC0AAAAAAAAAAAABAAAAAAAAAAEAAAAAAAAAUQAAAAAAAABHAAAAAAAAAFBLBgcAAAAAmAAAAAAAAAABAAAAUEsFBgAAAAABAAEAUQAAAEcAAAACAGhp",
      "base64",
    ),
  );
  expect(new TextDecoder().decode(files.get("attempts/a/a.ts")?.bytes)).toBe("text");
});

const SHEET = readFileSync(
  "cli/dev/e2e/released/0.4.0/practice/worksheets/url-shortener.md",
  "utf8",
);
const zipWith = (paths: readonly string[]) =>
  zipOf(Object.fromEntries(paths.map((path) => [path, SHEET])));

test.each([
  "",
  ".kata/",
  "attempts/",
  "worksheets/",
  "mocks/",
  "interviews/",
  "repairs/",
  "interviews/attempts/",
  "worksheets/worksheets/",
  "mocks/2026/été/",
])("a workspace is found in the folder '%s', and so is each part alone", async (root) => {
  const work = [
    ".kata/history.ndjson",
    "attempts/lru-cache/lru_cache.py",
    "attempts/acme/queue.1/queue.ts",
    "worksheets/twitter.md",
    "interviews/one/session.jsonl",
    "repairs/trie/trie.ts",
  ];
  for (const paths of [work, work.slice(1), ...work.map((it) => [it])]) {
    const { files, leftOut } = await read(
      zipWith([...paths, "README.md", "notes/a.md", "notes/b.md"].map((it) => root + it)),
    );
    expect([...files.keys()]).toEqual(paths);
    expect(leftOut).toEqual([`${root}README.md`, `${root}notes/`]);
  }
});

test("a copy inside the workspace, and stray work beside it, are named as left out", async () => {
  const { files, leftOut } = await read(
    zipWith(["a/b/.kata/plan.json", "a/b/old/.kata/plan.json", "attempts/trie/trie.ts"]),
  );
  expect([[...files.keys()], leftOut]).toEqual([[".kata/plan.json"], ["a/b/old/", "attempts/"]]);
});

test.each([
  "src/mocks/handlers.ts",
  "src/mocks/api/user/user.ts",
  "src/attempts/index.ts",
  "xl/worksheets/sheet1.xml",
  "school/worksheets/fractions.md",
  "interviews/acme/notes.md",
  "lru-cache/lru-cache.ts",
  "practice.zip",
])("%s is no workspace", async (path) => {
  await expect(read(zipOf({ [path]: "# Text" }))).rejects.toThrow("it holds no kata workspace");
});

test.each<[string, () => Buffer]>([
  ["it is damaged, or it is not a zip", () => Buffer.from("a letter")],
  ["it is damaged, or it is not a zip", () => archiveOf({ "attempts/a/a.ts": "" }).subarray(0, 60)],
  [
    "it is damaged, or it is not a zip",
    () => archiveOf({ "attempts/a/a.ts": "attempts%" }, "!", false),
  ],
  ["it holds no kata workspace", () => archiveOf({ "photos/a.jpg": "" })],
  [
    "it holds more than one workspace, such as a/ and b/",
    () => archiveOf({ "a/attempts/a/a.ts": "", "b/attempts/a/a.ts": "" }),
  ],
  ["it is damaged, or it is not a zip", () => archiveOf({ "attempts/.%/a.ts": "" }, ".")],
  [
    "it has an invalid path, attempts/a/a.ts",
    () => archiveOf({ "attempts/a": "", "attempts/a/a.ts": "" }),
  ],
  ["it is damaged, or it is not a zip", () => archiveOf({ "/attempts/a/a.ts": "" })],
  ["it is damaged, or it is not a zip", () => withEntry({ 24: 5 })],
  ["it is damaged, or it is not a zip", () => withEntry({ 42: 1 })],
  ["it is damaged, or it is not a zip", overlapping],
  ["it needs a password", () => withEntry({ 8: 1 })],
  [
    "it is compressed by a method that is not supported, such as Deflate64",
    () => withEntry({ 10: 9 }),
  ],
  ["it is larger than 50 MB", () => Buffer.alloc(50_000_001)],
  [
    "it unpacks to more than 50 MB",
    () => archiveOf({ "attempts/a/a.ts": Buffer.alloc(50_000_001) }),
  ],
])("refused: %s", async (why, make) => {
  await expect(read(make())).rejects.toThrow(`This file cannot be imported: ${why}.`);
});

test("an entry that is larger than it claims is refused", async () => {
  const zip = archiveOf({ "attempts/a/a.ts": Buffer.alloc(1_000_000) });
  // The size is at offset 22 of a local header, and at 24 of a central one (APPNOTE 4.3.7, 4.3.12).
  zip.writeUInt32LE(10, 22);
  zip.writeUInt32LE(10, zip.indexOf("PK\x01\x02") + 24);
  await expect(read(zip)).rejects.toThrow("it is damaged");
});
