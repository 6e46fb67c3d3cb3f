import { createHash } from "node:crypto";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { filesUnder } from "../../../graders/files/files-under.ts";
import { withCrlf } from "../../../graders/files/line-endings.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { equalSpecs, hasFileHash } from "../../../graders/katas/catalog/hash/spec-hash.ts";
import { readLevels } from "../../../graders/katas/catalog/levels/read-levels.ts";
import { readCoachProof } from "../../../graders/katas/catalog/packs/coach-proof.ts";
import { packHash } from "../../../graders/katas/catalog/packs/pack-hash.ts";
import { readPack } from "../../../graders/katas/catalog/packs/read-pack.ts";
import { statementUpTo } from "../../../graders/records/attempts/levels/level-statement.ts";
import { findGradedFile } from "../../../graders/records/history/graded-file.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";
import { ReleasedHome } from "./released-home.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { SOUND, TallyFolder } from "./tally-folder.ts";

/** Converts files to CRLF, as Git for Windows checks them out. */
function convertToCrlf(files: readonly string[]): void {
  for (const file of files) writeFileSync(file, withCrlf(readFileSync(file, "utf8")));
}

test("a pack has the same hashes with CRLF, and those of earlier versions still count", () => {
  const root = join(new ReleasedHome("0.2.0").dir, "acme");
  const hashes = () => ({
    pack: packHash(readPack(root, root)),
    specs: equalSpecs(loadKataAt(root, { chapter: "basics", slug: "high-water-mark" })).map(
      ({ specHash }) => specHash,
    ),
  });
  const before = hashes();
  // What 0.2.0 computes: the hash of 0.1.0 with LF and CRLF, then its own with CRLF and LF.
  expect(before.specs).toEqual(["26980e8c6290", "89780e6ea34c", "718d48a60620", "1cb17e061b0e"]);
  convertToCrlf(filesUnder(root));
  expect(hashes()).toEqual(before);
});

test("a pack for students keeps its fingerprint with CRLF, but not with another change", () => {
  const root = join(new ReleasedHome("0.2.0").dir, "acme-for-students");
  convertToCrlf(filesUnder(root));
  expect(readCoachProof(readPack(root, root)).fingerprint).toBe("a0c7-8767-9321-f24f-59e7-e82f");
  writeFileSync(join(root, "katas", EXAMPLE, "stub.ts"), "\r\n", { flag: "a" });
  expect(() => readCoachProof(readPack(root, root))).toThrow("its files differ");
});

test("a pack that 0.2.0 built for students from files with CRLF keeps its fingerprint", () => {
  const home = new ReleasedHome("0.2.0");
  const root = join(home.dir, "acme-for-students");
  convertToCrlf(filesUnder(root).filter((file) => !file.endsWith(".json")));
  const content = "cf2e5bd9b3d7259c24329da527d67a5fa58db76b20346e53340ebc3abc55c9b9";
  const proof = home.read("acme-for-students/proof.json").replace(/[\da-f]{64}/, content);
  writeFileSync(join(root, "proof.json"), proof);
  expect(readCoachProof(readPack(root, root)).fingerprint).toBe("aa82-3665-9609-cdff-a7f4-adaa");
});

test("an attempt with CRLF gets the hash of LF, and still matches the one that 0.2.0 gave it", async () => {
  const hashOf = (text: string): string =>
    createHash("sha256").update(text).digest("hex").slice(0, 12);
  const crlf = withCrlf(SOUND);
  const folder = new TallyFolder();
  folder.attempt(crlf);
  const { subject } = (await folder.report(["--no-budget"])).report;
  expect(subject.hash).toBe(hashOf(SOUND));
  expect(hasFileHash(subject.file, hashOf(crlf))).toBe(true);
  const gradedSource = (onDisk: string, attemptHash: string) => {
    folder.attempt(onDisk);
    return findGradedFile(folder.dir, { kata: "tally", file: subject.file, attemptHash })?.source;
  };
  expect(gradedSource(crlf, hashOf(SOUND))).toBe(SOUND);
  expect(gradedSource(SOUND, hashOf(crlf))).toBe(crlf);
  expect(gradedSource(`${crlf}\r\n`, hashOf(crlf))).toBeUndefined();
});

test("a new pack asks Git for LF, and its author can work with CRLF all the same", async () => {
  const folder = await PackFolder.create("acme");
  expect(folder.read(".gitattributes")).toContain("* text=auto eol=lf\n");
  convertToCrlf(filesUnder(folder.pack));
  const kata = (...args: string[]) => runCli(folder.pack, ["--pack", ".", ...args]);
  expect(await kata("author", "docs", "--check")).toMatchObject({ code: 0 });
  expect(await kata("author", "verify", "acme", "--quick")).toMatchObject({ code: 0 });

  folder.edit(`katas/${EXAMPLE}/stub.ts`, "export class", "// Changed.\r\nexport class");
  expect(await kata("author", "docs")).toMatchObject({ code: 0 });
  expect(folder.read(`katas/${EXAMPLE}/README.md`)).toContain("// Changed.\r\nexport class");
  expect(folder.read(`katas/${EXAMPLE}/README.md`)).not.toMatch(/[^\r]\n/);
});

test("a kata with CRLF has the same levels, examples included", () => {
  const root = awkwardFolder();
  const place = { chapter: "case-studies", slug: "order-matching" };
  for (const folder of ["katas", "solutions", "spec"].map((it) =>
    join(it, place.chapter, place.slug),
  )) {
    cpSync(join(PACKAGE_ROOT, folder), join(root, folder), { recursive: true });
  }
  const kata = loadKataAt(root, place);
  const levels = readLevels(kata.paths);
  const before = statementUpTo(kata, levels, levels.length);
  expect(before).toContain("### Examples");
  convertToCrlf(filesUnder(root));
  expect(statementUpTo(kata, levels, levels.length)).toBe(before);
});
