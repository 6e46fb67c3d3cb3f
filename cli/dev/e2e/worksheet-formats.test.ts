import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { ownSystemsFolder } from "../../../graders/designs/task/find-systems.ts";
import { parseWorksheet } from "../../../graders/designs/sheet/document/parse-worksheet.ts";
import type { NumberedLine } from "../../../graders/designs/text/numbered-line.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const FIXTURES = join(PACKAGE_ROOT, "graders/fixtures");
const OLD = readFileSync(join(FIXTURES, "format-2-worksheet.md"), "utf8");
const dir = awkwardFolder();
const read = (name: string): string => readFileSync(join(dir, name), "utf8");
const textsOf = (lines: readonly NumberedLine[]): string[] =>
  lines.map(({ text }) => text).filter((text) => text !== "");

function grade(name: string, text: string, ...options: string[]) {
  writeFileSync(join(dir, name), text);
  return runCli(dir, ["worksheet", "grade", name, ...options]);
}

function workOn(text: string) {
  const { front, rows, slots, design } = parseWorksheet(text);
  return {
    set: front!.set,
    rows: new Map([...rows].map(([id, { answer, how }]) => [id, [answer, how]])),
    slots: new Map([...slots].map(([id, { body }]) => [id, body])),
    boxes: textsOf(design!.boxes).filter((row) => row.startsWith("|")),
    requests: design!.requests.flatMap(({ name, lines }) => textsOf(lines).map((it) => [name, it])),
    jobs: textsOf(design!.jobs),
  };
}

describe("kata worksheet grade --upgrade", () => {
  test("is offered for a sheet in format 2, which still passes", async () => {
    const { code, stdout } = await grade("kept.md", OLD);
    expect(code).toBe(0);
    expect(stdout).toContain("This design passes: 84 of 100.");
    expect(stdout).toContain("--upgrade");
    expect(existsSync(join(dir, "kept.typed.md"))).toBe(false);
  });

  test.each([
    ["lf", "\n"],
    ["crlf", "\r\n"],
  ])("carries the work over to a copy, and grades that (%s)", async (name, end) => {
    const job = "```mermaid\nsequenceDiagram\n  Fan-out->>Redis: trim feeds, for $& less\n```";
    const old = OLD.replace("## Questions", () => `## Background jobs\n\n${job}\n\n## Questions`)
      .replace(/(`feedLength`.*ours +\|) +/, "$1 500 ")
      .replaceAll("\n", end);
    const run = await grade(`${name}.md`, old, "--upgrade");
    const copy = read(`${name}.typed.md`);
    expect(run).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`Wrote ${name}.typed.md`),
    });
    expect(run.stdout).toContain("API servers->>Follows DB: read follows // ");
    expect(copy).toMatch(/^---\nkata-worksheet: 3\n/);
    expect(workOn(copy)).toEqual(workOn(old));
    expect(copy).toContain("| `feedLength` | Entries kept in a feed | 800 | 500 |\n");
    // The other ticked question, about paging, is now computed from the API.
    expect(copy.match(/^- \[x\] \w\. \w+/gm)).toEqual(["- [x] a. Feeds"]);
    expect(read(`${name}.md`)).toBe(old);
  });

  test("never overwrites a copy", async () => {
    writeFileSync(join(dir, "taken.typed.md"), "my work");
    const { code, stderr } = await grade("taken.md", OLD, "--upgrade");
    expect(code).toBe(2);
    expect(stderr).toMatch(/taken\.typed\.md\s+exists/);
    expect([read("taken.md"), read("taken.typed.md")]).toEqual([OLD, "my work"]);
  });

  test.each([
    [1, "graders/fixtures/keyword-worksheet.md", 2, /cannot\s+be\s+upgraded/],
    [3, "templates/worksheets/example.md", 0, /already follows the newest rules/],
  ])("leaves a sheet of format %i as it is", async (format, path, exitCode, reason) => {
    const text = readFileSync(join(PACKAGE_ROOT, path), "utf8");
    expect(text).toContain(`kata-worksheet: ${format}`);
    const { code, stderr } = await grade("other.md", text, "--upgrade");
    expect(code).toBe(exitCode);
    expect(stderr).toMatch(reason);
    expect([read("other.md"), existsSync(join(dir, "other.typed.md"))]).toEqual([text, false]);
  });
});

test("a coach's definition in format 2 still renders, grades and verifies", async () => {
  cpSync(join(FIXTURES, "format-2-definition"), ownSystemsFolder(dir), { recursive: true });
  const render = (reader: string) =>
    runCli(dir, ["worksheet", "notes", "--for", reader, "--out", "-"]);
  const blank = (await render("candidate")).stdout;
  expect(blank).toMatch(/^---\nkata-worksheet: 2\n/);
  expect(await grade("blank.md", blank)).toMatchObject({ code: 1, stderr: "" });
  expect(await render("interviewer")).toMatchObject({ code: 0, stderr: "" });

  const answers = (await render("answers")).stdout;
  const { stdout } = await grade("answers.md", answers);
  expect(stdout).toContain("This design passes: 100 of 100.");
  expect(stdout).not.toContain("--upgrade");
  expect((await grade("answers.md", answers, "--upgrade")).stderr).toMatch(/no\s+typed\s+steps/);
  expect(await runCli(dir, ["worksheet", "verify", "notes"])).toMatchObject({
    code: 0,
    stderr: "",
  });
});
