import { execFileSync } from "node:child_process";
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { loadKata } from "../../katas/catalog/catalog.ts";
import { folderWith } from "../../fixtures/folder-with.ts";
import { SOUND, TOYS } from "../../fixtures/toys.ts";
import { pythonPaths } from "../../katas/catalog/python-paths.ts";
import { planClass } from "../plan-class.ts";
import { readSubmissions } from "./read-submissions.ts";
import { zipOf } from "../../fixtures/zip-of.ts";

const tally = loadKata({ root: TOYS }, "tally");
const STUB = readFileSync(tally.paths.stub, "utf8");

/** Each student with the file that would be graded, or the reason why there is none. */
async function read(dir: string, source = "submissions") {
  const { submissions } = await readSubmissions(dir, source, [tally]);
  return submissions.flatMap(({ owners, attempts }) => {
    const found = attempts.get("tally");
    const file = found && "file" in found ? found.file : `${found?.status}: ${found?.note}`;
    return owners.map((owner) => ({ ...owner, file }));
  });
}

function readArchive(bytes: Buffer) {
  return read(folderWith({ "class.zip": bytes }), "class.zip");
}

/** A teacher's folder, with these files in submissions/. */
function classWith(files: Record<string, string>): string {
  const entries = Object.entries(files).map(
    ([path, text]) => [`submissions/${path}`, text] as const,
  );
  return folderWith(Object.fromEntries(entries));
}

test("Moodle: folders or prefixes, two students with the same name, and a zip inside", async () => {
  const archive = zipOf({
    "Ann Lee_11_assignsubmission_file/tally.ts": SOUND,
    "Ann Lee_11_assignsubmission_onlinetext/onlinetext.html": "",
    "Ann Lee_12_assignsubmission_file_/work.zip": zipOf({ "attempts/tally/tally.ts": SOUND }),
    "Zoë Ng_13_assignsubmission_file_tally.ts": SOUND,
  });
  expect(await readArchive(archive)).toMatchObject([
    { student: "Ann Lee", id: "11", platform: "moodle", file: "tally.ts" },
    { student: "Ann Lee", id: "12", file: "work.zip/attempts/tally/tally.ts" },
    { student: "Zoë Ng", id: "13", file: "tally.ts" },
  ]);
});

test("Canvas: prefixes, its mark for late work, and its number on a second upload", async () => {
  const archive = zipOf({
    "leeann_101_9001_tally.ts": SOUND,
    "ngzoe_LATE_102_9002_tally-1.ts": SOUND,
    "wuli_103_text.html": "",
  });
  expect(await readArchive(archive)).toMatchObject([
    { student: "leeann", id: "101", platform: "canvas", file: "tally.ts", note: undefined },
    { student: "ngzoe", id: "102", file: "tally-1.ts", note: "Canvas marks it as late." },
    { student: "wuli", file: expect.stringMatching(/^missing/) },
  ]);
});

test("Gradescope: names and times from its metadata, and a row for each member of a team", async () => {
  const archive = zipOf({
    "assignment_7_export/submission_1/tally.ts": SOUND,
    "assignment_7_export/submission_metadata.yml": `---
submission_1:
  :submitters:
  - :name: Ann Lee
    :sid: '007'
    :email: ann@example.edu
  - :name: Zoe Ng
    :sid:
  :created_at: 2026-12-18 16:30:00.861687000 -08:00
`,
  });
  expect(await readArchive(archive)).toMatchObject([
    { student: "Ann Lee", id: "007", submitted: "2026-12-19T00:30:00.861Z", file: "tally.ts" },
    { student: "Zoe Ng", id: undefined, file: "tally.ts" },
  ]);
});

test("GitHub Classroom: logins, and nothing from the tools' folders", async () => {
  const dir = classWith({
    "lab-1-submissions/lab-1-ann-lee/src/counter.ts": SOUND,
    "lab-1-submissions/lab-1-ann-lee/node_modules/x/tally.ts": "",
    "lab-1-submissions/lab-1-ann-lee/.git/tally.ts": "",
  });
  const ann = { student: "ann-lee", alias: "lab-1-ann-lee", file: "src/counter.ts" };
  expect(await read(dir)).toEqual([ann]);
  expect(await read(dir, "submissions/lab-1-submissions")).toEqual([ann]);
});

test.each([
  [{ "attempts/tally/tally.ts": SOUND, "tally.ts": `${SOUND}//` }, "attempts/tally/tally.ts"],
  [
    { "attempts/tally/tally.ts": STUB, "attempts/tally.1/tally.ts": SOUND },
    "attempts/tally/tally.ts",
  ],
  [{ "tally.ts": STUB, "mine.ts": SOUND }, "mine.ts"],
  [{ "stub.ts": STUB }, "missing"],
  [{ "tally.ts": `"${"a\\n".repeat(160_000)}` }, "tally.ts"],
  [{ "tally.ts.txt": SOUND }, "tally.ts.txt"],
  [{ "a.ts": SOUND, "b.ts": SOUND }, "a.ts"],
  [{ "a.ts": SOUND, "b.ts": `${SOUND}//` }, "refused: a.ts and b.ts differ"],
  [{ "solutions/toys/tally/solution.ts": SOUND }, "missing"],
  [{ "tally.ts": " ".repeat(500_001) }, "refused: tally.ts is larger than 500 KB"],
  [{ "work.zip": "not one" }, "refused: work.zip cannot be unpacked"],
  [{ "work.tar.gz": "" }, "refused: work.tar.gz is an archive, but only zip"],
])("the file that is graded, case %#", async (files, chosen) => {
  const own = Object.entries(files).map(([path, text]) => [`ann/${path}`, text] as const);
  const [ann] = await read(classWith(Object.fromEntries(own)));
  expect(ann?.file.slice(0, chosen.length)).toBe(chosen);
});

test.skipIf(process.platform === "win32")(
  "links and pipes in a folder are refused, per student",
  async () => {
    const dir = classWith({
      "ann/tally.ts": SOUND,
      "cy/notes.md": "",
      "dee/tally.ts": `import "./more.ts";\n${SOUND}`,
      "eve/notes.md": "",
    });
    const at = (path: string) => join(dir, "submissions", path);
    symlinkSync(at("ann"), at("bob"));
    symlinkSync(at("ann"), at("cy/attempts"));
    symlinkSync(at("ann/tally.ts"), at("dee/more.ts"));
    execFileSync("mkfifo", [at("eve/tally.ts")]);
    expect((await read(dir)).map(({ file }) => file)).toEqual([
      "tally.ts",
      ...["bob", "attempts", "more.ts"].map(
        (it) => `refused: ${it} is a link, and links are never followed.`,
      ),
      "refused: tally.ts is not a regular file.",
    ]);
  },
);

test("a bad archive entry affects only one student", async () => {
  const many = Array.from(
    { length: 42 },
    (_, i) => [`eve/${i}.ts`, Buffer.alloc(500_000)] as const,
  );
  const archive = zipOf(
    {
      "ann/tally.ts": SOUND,
      "bob/UP/UP/tally.ts": SOUND,
      "cy/link/tally.ts": "/etc/passwd",
      "dee/tally.ts": Buffer.alloc(2 * 1024 * 1024),
      ...Object.fromEntries(many),
      "fay/a.zip": zipOf({ "b.zip": zipOf({ "tally.ts": SOUND }) }),
      "gus/tally.ts": Buffer.alloc(2 * 1024 * 1024),
    },
    { isLink: (name) => name.includes("link") },
  );
  // Make the last entry claim to be small. In the directory, its size is 22 bytes before its name.
  archive.writeUInt32LE(10, archive.lastIndexOf("gus/tally.ts") - 22);
  const escaping = Buffer.from(archive.toString("latin1").replaceAll("UP/UP", "../.."), "latin1");
  expect((await readArchive(escaping)).map(({ file }) => file)).toEqual([
    "tally.ts",
    "refused: ../../tally.ts has a path that leads outside the archive.",
    "refused: link/tally.ts is a link, and links are never followed.",
    "refused: tally.ts is larger than 500 KB.",
    "refused: The submission has more than 2000 files, 20 MiB of code or 10 archives.",
    "refused: a.zip/b.zip is an archive inside an archive.",
    "refused: tally.ts is damaged in the archive.",
  ]);
  await expect(readArchive(archive.subarray(0, 200))).rejects.toThrow("nor a complete zip");
});

test("Python is found by its name or its classes, and compared with other Python", async () => {
  const kata = loadKata({ root: PACKAGE_ROOT }, "lru-cache");
  const code = readFileSync(pythonPaths(kata.paths).reference, "utf8");
  const dir = classWith({
    "ada/lru_cache.py": code,
    "ada/test_lru_cache.py": "class LruCache: ...",
    "ada/lru-cache.ts": readFileSync(kata.paths.stub, "utf8"),
    "bob.py": `# It's all mine.\n${code.replaceAll(/\bkey\b/g, "k")}`,
  });
  const { submissions } = await readSubmissions(dir, "submissions", [kata]);
  const { tasks, similar } = planClass([kata], submissions, 1);
  expect(tasks.flatMap(({ files }) => files.map(([name]) => name))).toEqual([
    "lru_cache.py",
    "lru_cache.py",
  ]);
  expect(similar.map(({ kind }) => kind)).toContain("renamed");
});

test("Python is refused for a kata that does not offer it", async () => {
  expect(
    await read(classWith({ "ada/tally.py": "class Tally: ...", "bob/tally.ts": SOUND })),
  ).toMatchObject([
    { file: "refused: tally.py is Python, but tally is TypeScript only." },
    { file: "tally.ts" },
  ]);
});
