import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { findKatas } from "../catalog/catalog.ts";
import { kataPaths } from "../catalog/paths.ts";
import { offersPython } from "../catalog/python-paths.ts";
import { splitNotes } from "../catalog/split-notes.ts";
import { javascriptWording } from "./javascript-wording.ts";
import { composeNotes, readPythonNotes } from "./python-notes.ts";

const COMMON = `# A cache

It throws.

## The idea

Keep a \`Map\` for \`ttlMs\`. V8 is
fast. That is \`solution.ts\`.

\`\`\`ts
new Cache();
\`\`\`

## Other designs

\`alt/list.ts\`

## What interviewers ask next

- **Why gRPC?** It returns \`null\`.
`;

const compose = (own: string) =>
  composeNotes(own, COMMON, { formatVersion: 1, exports: [], types: {} });

test("takes the opening, the answers and the shared sections from NOTES.md, in Python's terms", () => {
  const own = `---\nreplace:\n  "V8 is fast. That": That\n---\n\n## The idea\n\n<!-- shared -->\n\n## Cost\n\nO(1)\n`;
  expect(compose(own)).toEqual({
    markdown: `# A cache

It raises.

## The idea

Keep a \`dict\` for \`ttl_ms\`. That is \`solution.py\`.

## Cost

O(1)

## What interviewers ask next

- **Why gRPC?** It returns \`None\`.
`,
    problems: [],
  });
});

test("prefers the Python notes' own answers", () => {
  const { markdown } = compose("## What interviewers ask next\n\nOurs.\n");
  expect(markdown).toBe("# A cache\n\nIt raises.\n\n## What interviewers ask next\n\nOurs.\n");
});

test.each([
  ["## Gone\n\n<!-- shared -->\n", 'NOTES.md has no section "## Gone"'],
  ["---\nreplace:\n  V9: x\n---\n", "nothing matches replace: V9"],
  ["---\nreplace: [\n---\n", "its front matter is not valid"],
])("reports what does not fit, and still gives notes: %j", (own, problem) => {
  const { markdown, problems } = compose(own);
  expect(problems).toEqual([expect.stringContaining(problem)]);
  expect(markdown).toContain("# A cache");
});

describe("the notes of each built-in Python kata", () => {
  const katas = findKatas(PACKAGE_ROOT)
    .map(({ chapter, slug }) => [slug, kataPaths(PACKAGE_ROOT, chapter, slug)] as const)
    .filter(([, paths]) => offersPython(paths));

  test.each(katas)("%s", (_, paths) => {
    const { markdown = "", problems } = readPythonNotes(paths) ?? {};
    expect(problems).toEqual([]);
    expect(markdown).toMatch(/^## Our Python solution\n\n[^#]/m);
    expect(markdown).toMatch(/^## Cost\n\n[^#]/m);
    expect(markdown).toMatch(/^## In the standard library\n\n[^#]*`[\w.]+/m);
    expect(splitNotes(markdown).answers).toContain("**");
    expect(javascriptWording(markdown)).toEqual([]);
    expect(
      markdown.match(/V8|JavaScript|TypeScript|Node\.js|npm|\balt\/|\.ts\b|[` ]#[a-z]/g),
    ).toBeNull();
  });
});
