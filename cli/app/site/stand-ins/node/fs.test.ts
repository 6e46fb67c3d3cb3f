import * as real from "node:fs";
import { dirname, join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import {
  makeScratchFolder,
  removeScratchFolder,
} from "../../../../../graders/files/scratch-folder.ts";
import { DISK } from "../../engine/memory-disk.ts";
import * as standIn from "./fs.ts";

type Fs = typeof real;

const CALLS = {
  write: (fs: Fs, a: string) => fs.writeFileSync(a, `é ${a.length}`),
  create: (fs: Fs, a: string) => fs.writeFileSync(a, "new", { flag: "wx" }),
  append(fs: Fs, a: string) {
    if (fs.existsSync(a) && fs.statSync(a).isDirectory()) return undefined;
    const handle = fs.openSync(a, "a+");
    fs.writeFileSync(handle, "line\n");
    const last = Buffer.alloc(2);
    fs.readSync(handle, last, 0, 2, fs.fstatSync(handle).size - 2);
    fs.closeSync(handle);
    return last.toString();
  },
  read: (fs: Fs, a: string) => fs.readFileSync(a, "utf8"),
  makeFolder: (fs: Fs, a: string) => fs.mkdirSync(a),
  list: (fs: Fs, a: string) => fs.readdirSync(a, { recursive: true }).map(String).toSorted(),
  remove: (fs: Fs, a: string) => fs.existsSync(a) && fs.rmSync(a, { recursive: true }),
  // The engine never moves a folder into itself, or onto one that holds it.
  rename: (fs: Fs, a: string, b: string) =>
    a.startsWith(b) || b.startsWith(a) || !fs.existsSync(dirname(b))
      ? undefined
      : fs.renameSync(a, b),
  isFile: (fs: Fs, a: string) => fs.statSync(a).isFile(),
};

const paths = fc
  .array(fc.constantFrom("a", "b"), { minLength: 1, maxLength: 3 })
  .map((names) => names.join("/"));
const scripts = fc.array(fc.tuple(fc.constantFrom(...Object.values(CALLS)), paths, paths), {
  maxLength: 30,
  size: "max",
});

function outcomeOf(call: () => unknown) {
  try {
    return call();
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}

test.skipIf(process.platform !== "linux")(
  "the disk in memory answers and fails as Linux does",
  () => {
    fc.assert(
      fc.property(scripts, (script) => {
        const root = makeScratchFolder("fs");
        DISK.makeFolder(root);
        try {
          for (const [call, a, b] of [...script, [CALLS.list, "", ""] as const]) {
            const on = (fs: unknown) =>
              outcomeOf(() => call(fs as Fs, join(root, a), join(root, b)));
            expect([call.name, on(standIn)]).toEqual([call.name, on(real)]);
          }
        } finally {
          removeScratchFolder(root);
          DISK.remove(root);
        }
      }),
      { seed: 1, numRuns: 150 },
    );
  },
);
