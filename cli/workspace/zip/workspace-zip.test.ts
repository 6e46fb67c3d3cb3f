import { expect, test } from "vitest";
import { readZip, writeZip } from "./workspace-zip.ts";
import { zipOf } from "../../../graders/fixtures/zip-of.ts";

/** Written by another library. A "%" in a name becomes `odd`, which that library would refuse. */
function archiveOf(files: Record<string, string | Buffer>, odd = "%", isCompressed = true): Buffer {
  const bytes = zipOf(files, { isCompressed });
  return Buffer.from(bytes.toString("latin1").replace(/(?<=attempts.{0,3})%/g, odd), "latin1");
}

const read = (bytes: Buffer) => readZip(new Blob([new Uint8Array(bytes)]));
const pathsIn = async (bytes: Buffer) => [...(await read(bytes)).keys()];

test("a workspace survives a round trip, with its times", async () => {
  const file = { bytes: new TextEncoder().encode("été"), mtimeMs: 1_700_000_000_000 };
  const files = new Map([
    [".kata/history.ndjson", file],
    ["worksheets/試 1.md", file],
  ]);
  expect(await readZip(await writeZip(files))).toEqual(files);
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

test.each<[string, () => Buffer]>([
  ["it is damaged, or it is not a zip", () => Buffer.from("a letter")],
  ["it is damaged, or it is not a zip", () => archiveOf({ "attempts/a.ts": "" }).subarray(0, 60)],
  [
    "it is damaged, or it is not a zip",
    () => archiveOf({ "attempts/a.ts": "attempts%" }, "!", false),
  ],
  ["it holds no kata workspace", () => archiveOf({ "photos/a.jpg": "" })],
  [
    "it holds more than one workspace",
    () => archiveOf({ "a/attempts/a.ts": "", "b/attempts/a.ts": "" }),
  ],
  ["it is damaged, or it is not a zip", () => archiveOf({ "attempts/.%/a.ts": "" }, ".")],
  [
    "it has an invalid path, attempts/a/b",
    () => archiveOf({ "attempts/a": "", "attempts/a/b": "" }),
  ],
  ["it is larger than 50 MB", () => Buffer.alloc(50_000_001)],
  ["it unpacks to more than 50 MB", () => archiveOf({ "attempts/a.ts": Buffer.alloc(50_000_001) })],
])("refused: %s", async (why, make) => {
  await expect(read(make())).rejects.toThrow(`This file cannot be imported: ${why}.`);
});

test("an entry that is larger than it claims is refused", async () => {
  const zip = archiveOf({ "attempts/a.ts": Buffer.alloc(1_000_000) });
  // The size is at offset 22 of a local header, and at 24 of a central one (APPNOTE 4.3.7, 4.3.12).
  zip.writeUInt32LE(10, 22);
  zip.writeUInt32LE(10, zip.indexOf("PK\x01\x02") + 24);
  await expect(read(zip)).rejects.toThrow("it is damaged");
});
