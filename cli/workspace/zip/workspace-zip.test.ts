import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readZip, writeZip } from "./workspace-zip.ts";
import { zipOf } from "../../../graders/fixtures/zip-of.ts";

/** Written by another library. A "%" in a name becomes `odd`, which that library would refuse. */
function archiveOf(files: Record<string, string | Buffer>, odd = "%", isCompressed = true): Buffer {
  const bytes = zipOf(files, { isCompressed });
  return Buffer.from(bytes.toString("latin1").replace(/(?<=attempts.{0,3})%/g, odd), "latin1");
}

const read = (bytes: Buffer) => readZip(new Blob([new Uint8Array(bytes)]));
const pathsIn = async (bytes: Buffer) => [...(await read(bytes)).files.keys()];

test("a workspace survives a round trip, with its times", async () => {
  const file = { bytes: new TextEncoder().encode("été"), mtimeMs: 1_700_000_000_000 };
  const files = new Map([
    [".kata/history.ndjson", file],
    ["attempts/lru-cache/lru_cache.py", file],
    ["worksheets/試 1.md", file],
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

const SHEET = readFileSync(
  "cli/dev/e2e/released/ae457f1/practice/worksheets/url-shortener.md",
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
