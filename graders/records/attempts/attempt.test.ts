import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { type KataOnDisk, findKata } from "../../katas/catalog/read-index.ts";
import { isUntouched, writeAttempt } from "./attempt.ts";

const SLUG = "bloom-filter";
let kata: KataOnDisk;
let parent: string;
beforeEach(async () => {
  kata = await findKata({ root: PACKAGE_ROOT }, SLUG);
  parent = join(mkdtempSync(join(tmpdir(), "kata start é-")), "attempts");
});
afterEach(() => rmSync(dirname(parent), { recursive: true }));

const write = (again = false) => writeAttempt({ kata, parent, again, cwd: join(parent, "..") });

test("writes the stub under a header that explains the next step", () => {
  const { file, keptIn } = write();
  const text = readFileSync(file, "utf8");
  expect(keptIn).toBeUndefined();
  expect(text).toContain(`kata grade ${SLUG}`);
  expect(text.endsWith(readFileSync(kata.paths.stub, "utf8"))).toBe(true);
  expect(isUntouched(kata, file)).toBe(true);
  writeFileSync(file, `${text} `);
  expect(isUntouched(kata, file)).toBe(false);
});

test("an empty folder can be reused, but no other", () => {
  const dir = join(parent, SLUG);
  mkdirSync(dir, { recursive: true });
  write();
  expect(() => write()).toThrow(expect.objectContaining({ code: "attempt-exists" }));
});

test("a folder with other files is not overwritten either", () => {
  mkdirSync(join(parent, SLUG), { recursive: true });
  writeFileSync(join(parent, SLUG, "notes.md"), "mine");
  expect(() => write()).toThrow(expect.objectContaining({ code: "attempt-exists" }));
  expect(write(true).keptIn).toBe(join(parent, `${SLUG}.1`));
  expect(readFileSync(join(parent, `${SLUG}.1`, "notes.md"), "utf8")).toBe("mine");
});

test("a file in the way is backed up too", () => {
  mkdirSync(parent);
  writeFileSync(join(parent, SLUG), "a file");
  expect(() => write()).toThrow(expect.objectContaining({ code: "attempt-exists" }));
  write(true);
  expect(readFileSync(join(parent, `${SLUG}.1`), "utf8")).toBe("a file");
});

test("leaves nothing behind when it cannot finish", () => {
  mkdirSync(parent);
  // A file blocks the staging folder, so it cannot be created.
  writeFileSync(join(parent, `${SLUG}.new-${process.pid}`), "");
  expect(() => write()).toThrow(expect.objectContaining({ code: "cannot-write" }));
  expect(existsSync(join(parent, SLUG))).toBe(false);
});

test("keeps the user's tsconfig, but refreshes its own", () => {
  write();
  const config = join(parent, "tsconfig.json");
  const ours = readFileSync(config, "utf8");
  writeFileSync(config, ours.replace(PACKAGE_ROOT, "/moved/away"));
  write(true);
  expect(readFileSync(config, "utf8")).toBe(ours);
  writeFileSync(config, "{}");
  write(true);
  expect(readFileSync(config, "utf8")).toBe("{}");
  expect(readdirSync(parent).sort()).toEqual([SLUG, `${SLUG}.1`, `${SLUG}.2`, "tsconfig.json"]);
});
