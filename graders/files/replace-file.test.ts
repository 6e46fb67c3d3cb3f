import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { PACKAGE_ROOT } from "./package-root.ts";
import { createFile, replaceChosenFile, replaceFile } from "./replace-file.ts";
import { makeScratchFolder, removeScratchFolder } from "./scratch-folder.ts";
import { tempFileIn } from "./temp-files.ts";

function replaceCall(name: "linkSync" | "renameSync", ...calls: (typeof fs.linkSync)[]): void {
  const spy = vi.spyOn(fs, name);
  for (const call of calls) spy.mockImplementationOnce(call);
  syncBuiltinESMExports();
}
const refuse = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

let dir: string;
let file: string;
beforeEach(() => {
  dir = makeScratchFolder("replace");
  file = join(dir, "file");
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  removeScratchFolder(dir);
});
const read = (path = file) => fs.readFileSync(path, "utf8");
const IS_WINDOWS = process.platform === "win32";

test("writes bytes to a 255-character name in a new folder, and leaves no temporary file", () => {
  const name = "n".repeat(255);
  replaceFile(join(file, name), Uint8Array.of(0, 255));
  expect(fs.readdirSync(file)).toEqual([name]);
  expect([...fs.readFileSync(join(file, name))]).toEqual([0, 255]);
});

test.skipIf(IS_WINDOWS)("a write that runs out of space leaves the old content", () => {
  replaceFile(file, "old");
  const module = pathToFileURL(join(PACKAGE_ROOT, "dist/graders/files/replace-file.js"));
  const script = `import("${module.href}").then((it) => it.replaceFile("file", "x".repeat(9999)))`;
  const limited = ["-c", 'ulimit -f 1; exec "$0" -e "$1"', process.execPath, script];
  expect(spawnSync("sh", limited, { cwd: dir }).stderr.toString()).toContain("EFBIG");
  expect([fs.readdirSync(dir), read()]).toEqual([["file"], "old"]);
});

test.skipIf(IS_WINDOWS)("keeps the mode, unless one is given", () => {
  replaceFile(file, "old");
  fs.chmodSync(file, 0o662);
  replaceFile(file, "new");
  expect(fs.statSync(file).mode & 0o777).toBe(0o662);
  replaceFile(file, "new", 0o600);
  expect(fs.statSync(file).mode & 0o777).toBe(0o600);
});

test.skipIf(IS_WINDOWS)("follows a link only where the user chose the path", () => {
  const link = join(dir, "link");
  fs.symlinkSync("file", link);
  expect(createFile(link, "created")).toBe(false);
  replaceChosenFile(link, "first");
  replaceChosenFile(link, "second");
  replaceFile(link, "planted");
  expect([read(), read(link)]).toEqual(["second", "planted"]);
});

test.skipIf(IS_WINDOWS)("writes into a pipe", () => {
  spawnSync("mkfifo", [file]);
  const reader = fs.openSync(file, fs.constants.O_RDONLY | fs.constants.O_NONBLOCK);
  replaceChosenFile(file, "piped");
  expect([fs.readFileSync(reader, "utf8"), fs.statSync(file).isFIFO()]).toEqual(["piped", true]);
  fs.closeSync(reader);
});

test("creates a file only if it is missing or empty", () => {
  expect([createFile(file, ""), createFile(file, "a"), createFile(file, "b")]).toEqual([
    true,
    true,
    false,
  ]);
  expect([fs.readdirSync(dir), read()]).toEqual([["file"], "a"]);
});

test("when two processes create the same file, the first wins", () => {
  replaceCall("linkSync", (from, to) => {
    fs.writeFileSync(to, "first");
    fs.linkSync(from, to);
  });
  expect([createFile(file, "second"), read()]).toEqual([false, "first"]);
});

test("creates a file on a disk without hard links", () => {
  replaceCall("linkSync", refuse("ENOTSUP"));
  expect([createFile(file, "new"), read()]).toEqual([true, "new"]);
  expect(fs.linkSync).toHaveBeenCalledOnce();
});

test("retries while Windows briefly locks the file", () => {
  vi.spyOn(process, "platform", "get").mockReturnValue("win32");
  replaceCall("renameSync", refuse("EPERM"), refuse("EBUSY"));
  replaceFile(file, "new");
  expect(read()).toBe("new");
  expect(fs.renameSync).toHaveBeenCalledTimes(3);
});

test("a write removes the temporary files of killed writers, and no others", () => {
  const { pid: ended } = spawnSync(process.execPath, ["--version"]);
  const nameOf = (pid: number) => basename(tempFileIn(dir)).replace(/\d+@/, `${pid}@`);
  const ofOldRelease = () => `.kata-${crypto.randomUUID()}.tmp`;
  const [old, usersOwn] = [ofOldRelease(), "notes.tmp"];
  const onOtherMachine = nameOf(ended).replace("@", "@other");
  const kept = [nameOf(process.ppid), onOtherMachine, ofOldRelease(), usersOwn];
  for (const name of [...kept, old, nameOf(ended)]) fs.writeFileSync(join(dir, name), "");
  for (const name of [old, usersOwn]) fs.utimesSync(join(dir, name), 0, 0);
  replaceFile(file, "new");
  expect(fs.readdirSync(dir).toSorted()).toEqual([...kept, "file"].toSorted());
});
