import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { slugOfPath } from "../catalog/paths.ts";
import { slugsChanged } from "./slugs-changed.ts";

const KNOWN = [
  { chapter: "probabilistic", slug: "bloom-filter" },
  { chapter: "caching", slug: "lru-cache" },
];
const ALL = KNOWN.map(({ slug }) => slug);
let root: string;

function git(...args: string[]): void {
  const identity = ["-c", "user.name=a", "-c", "user.email=a@example.org"];
  execFileSync("git", [...identity, ...args], { cwd: root, stdio: "pipe" });
}

function write(file: string, text = "x"): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "kata-changed-"));
  git("init", "-q");
  write("spec/caching/lru-cache/lru-cache.spec.ts");
  git("add", ".");
  git("commit", "-qm", "first");
});

test("nothing changed, nothing to verify", () => {
  expect(slugsChanged(root, KNOWN)).toEqual([]);
});

test("a changed spec and a new wrong answer select their katas", () => {
  write("spec/caching/lru-cache/lru-cache.spec.ts", "y");
  write("README.md");
  expect(slugsChanged(root, KNOWN)).toEqual(["lru-cache"]);
  write("solutions/probabilistic/bloom-filter/wrong/new.ts");
  expect(slugsChanged(root, KNOWN)).toEqual(ALL);
});

test("a changed family selects the katas that import it", () => {
  write("katas/caching/lru-cache/stub.ts");
  write("spec/caching/lru-cache/model.ts", 'import "../evicting/keys.ts";');
  write("spec/caching/evicting/keys.ts");
  git("add", ".");
  git("commit", "-qm", "second");
  write("spec/caching/unused/keys.ts");
  expect(slugsChanged(root, KNOWN, "HEAD")).toEqual([]);
  write("spec/caching/evicting/keys.ts", "y");
  expect(slugsChanged(root, KNOWN, "HEAD")).toEqual(["lru-cache"]);
});

test("a change to the engine selects every kata, but a change to its tests does not", () => {
  write("graders/harness/check.test.ts");
  expect(slugsChanged(root, KNOWN)).toEqual([]);
  write("graders/harness/check.ts");
  expect(slugsChanged(root, KNOWN)).toEqual(ALL);
});

test("the result is undefined outside a repository, or for an unknown base", () => {
  expect(slugsChanged(root, KNOWN, "no-such-branch")).toBeUndefined();
  expect(slugsChanged(mkdtempSync(join(tmpdir(), "kata-bare-")), KNOWN)).toBeUndefined();
});

test.each([
  ["katas/caching/lru-cache/README.md", "lru-cache"],
  ["katas/caching/README.md", undefined],
  ["solutions/caching/lru-cache/wrong/fifo.ts", "lru-cache"],
  ["spec/caching/lru-cache/stories.ts", "lru-cache"],
  ["spec/caching/lru-cache.stories.ts", "lru-cache"],
  ["cli/terminal/commands/progress/list-command.ts", undefined],
])("%s belongs to %s", (path, slug) => {
  expect(slugOfPath(path)).toBe(slug);
});
