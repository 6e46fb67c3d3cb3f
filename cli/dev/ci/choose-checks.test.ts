import { beforeEach, expect, test } from "vitest";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { GitRepository } from "../../../graders/fixtures/git-repository.ts";
import { chooseChecks } from "./choose-checks.ts";

const FILES = {
  "katas/toys/one/stub.ts": "",
  "katas/toys/two/stub.ts": "",
  "graders/kit/heap.ts": "a heap",
};
const ALL = ["one", "two"];
let repository: GitRepository;
let base: string;

beforeEach(() => {
  repository = new GitRepository(FILES);
  base = repository.commit();
  repository.git("update-ref", "refs/remotes/origin/main", base);
  repository.write("spec/toys/two/two.spec.ts");
  repository.commit();
});

test("a branch is compared with origin/main", () => {
  expect(chooseChecks(repository.root)).toMatchObject({
    base,
    affected: ["two"],
  });
});

test("a changed lock file affects every kata", () => {
  repository.write("package-lock.json");
  expect(chooseChecks(repository.root, base)).toMatchObject({ affected: ALL });
});

test("so does a file that moves out of the engine", () => {
  repository.git("mv", "graders/kit/heap.ts", "heap.ts");
  expect(chooseChecks(repository.root, base).affected).toEqual(ALL);
});

const EVERYTHING = { base: undefined, affected: ALL };

test.each(["", "0".repeat(40), "no-such-branch"])("the unknown base %j means everything", (ref) => {
  expect(chooseChecks(repository.root, ref)).toMatchObject(EVERYTHING);
});

test("a fresh clone, a repository without a remote and a plain folder have no known base", () => {
  repository.git("update-ref", "refs/remotes/origin/main", "HEAD");
  expect(chooseChecks(repository.root)).toMatchObject(EVERYTHING);
  repository.git("update-ref", "-d", "refs/remotes/origin/main");
  expect(chooseChecks(repository.root)).toMatchObject(EVERYTHING);
  expect(chooseChecks(folderWith(FILES))).toMatchObject(EVERYTHING);
});
