import { expect, test } from "vitest";
import { folderWith } from "../../../../graders/fixtures/folder-with.ts";
import { readPack } from "../../../../graders/katas/index.ts";
import { unusedText } from "./contents-text.ts";
import { readPackContents } from "./pack-contents.ts";
import { findUnusedFiles, type UnusedFile } from "./unused-files.ts";

const TASK = "worksheets/systems/pastebin";

function unusedAmong(paths: readonly string[], ignore?: unknown): UnusedFile[] {
  const kata = { formatVersion: 2, namespace: "acme", ignore };
  const dir = folderWith({
    "package.json": JSON.stringify({ license: "MIT", author: "Ada", kata }),
    "katas/queues/README.md": "# Queues\n\n![A backlog](backlog.svg)\n",
    ...Object.fromEntries([`${TASK}.json`, `${TASK}/answer.md`, ...paths].map((it) => [it, ""])),
  });
  return findUnusedFiles(readPackContents(readPack(dir, dir)));
}

test.each([
  ["katas/queues/card.yaml", "katas/queues/cards.yaml"],
  ["katas/queues/cards.yml", "katas/queues/cards.yaml"],
  ["solutions/queues/cards.yaml", "katas/queues/cards.yaml"],
  ["cards.yaml", "katas/<chapter>/cards.yaml"],
  [`${TASK}/cards.yaml`, "katas/<chapter>/cards.yaml"],
  [`${TASK}/walkthrough.md`, `${TASK}/walk-through.md`],
  [`${TASK}/Flaws.md`, `${TASK}/flaws.md`],
  [`${TASK}/notes.md`, "walk-through.md, flaws.md"],
  ["worksheets/systems/walk-through.md", `${TASK}/walk-through.md`],
  ["worksheets/pastebin/flaws.md", `${TASK}/flaws.md`],
  ["worksheets/chat.json", "worksheets/systems/chat.json"],
  ["designs/chat.json", "worksheets/systems/chat.json"],
  ["worksheets/systems/Group Chat.json", "worksheets/systems/group-chat.json"],
  ["lessons/intro.md", "katas/intro/README.md"],
  ["lessons/flows.md", "katas/flows/README.md"],
  ["lessons/intro/README.md", "katas/intro/README.md"],
  ["katas/sharding/lesson.md", "katas/sharding/README.md"],
  ["katas/queues/other.png", "No lesson shows it"],
])("%s is reported, with where it belongs", (path, place) => {
  expect(unusedAmong([path])).toEqual([{ path, advice: expect.stringContaining(place) }]);
});

test.each([
  ["worksheets/systems/chat/", "answer.md", "no definition worksheets/systems/chat.json"],
  ["worksheets/systems/pastbin/", "flaws.md", "rename it to pastebin"],
  [`${TASK}/wrong-design/`, "one.md", `${TASK}/wrong-designs/`],
  ["katas/Week_1/", "README.md", "katas/week-1/"],
  ["solutions/queues/gone/", "solution.ts", "no kata in katas/queues/gone/"],
])("%s is reported as a whole", (path, file, advice) => {
  expect(unusedAmong([path + file])).toEqual([{ path, advice: expect.stringContaining(advice) }]);
});

test("what kata uses or writes, and what every repository has, is not reported", () => {
  const paths = `README.md LICENSE CHANGELOG.md package-lock.json tsconfig.json .git/HEAD node_modules/a/b.js
    attempts/acme/a.ts worksheets/pastebin.md worksheets/system.schema.json acme-for-students/proof.json
    site/kata-site.json site/index.html katas/RULES.md katas/queues/backlog.svg katas/queues/cards.yaml
    ${TASK}/walk-through.md ${TASK}/flaws.md ${TASK}/answer-1.md ${TASK}/right/a.md ${TASK}/wrong/a.md
    ${TASK}/wrong-designs/a.md ${TASK}/.DS_Store`;
  expect(unusedAmong(paths.split(/\s+/))).toEqual([]);
});

test("a folder of other material is one entry, which package.json can silence", () => {
  const slides = ["slides/one.pdf", "slides/old/two.pdf"];
  expect(unusedAmong(slides)).toEqual([{ path: "slides/", advice: undefined }]);
  expect(unusedAmong(slides, ["slides/"])).toEqual([]);
});

test("a file's name cannot steer the terminal, or add a line", () => {
  const unused = [{ path: "a\u001B[2J\nb", advice: "Move it." }];
  expect(unusedText({ namespace: "acme" }, unused).split("\n")[1]).toBe("  a[2J b");
});
