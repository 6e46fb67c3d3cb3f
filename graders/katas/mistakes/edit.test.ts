import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { applyHunks, makeHunks } from "./edit.ts";
import { mergeEdit } from "./merge-edit.ts";
import { parsePage, withEntry } from "./mistakes-page.ts";

const BASE = "get() {\n  touch();\n}\n\nset() {\n  touch();\n  evict(size > most);\n}\n";

describe("a hunk", () => {
  test("has context only where it would be ambiguous without", () => {
    expect(makeHunks(BASE, BASE.replace(">", ">="))).toEqual([
      ["-  evict(size > most);", "+  evict(size >= most);"],
    ]);
    expect(makeHunks(BASE, BASE.replace("  touch();\n", ""))).toEqual([
      [" get() {", "-  touch();"],
    ]);
  });

  test.each([
    [[["-  evict(size > max);"]], "hunk 1 no longer fits; it probably belongs at line 7"],
    [[["-get() {"], ["-  touch();"]], "hunk 2 needs more context: it fits at lines 2, 6"],
    [[["+more();"]], "hunk 1 needs a line of context to say where it belongs"],
    [[["-get() {"], [" get() {", "+x"]], "hunk 2 overlaps hunk 1"],
    [[["get() {"]], "hunk 1 has a line without -, + or a space: get() {"],
  ])("%j does not apply: %s", (hunks, why) => {
    expect(applyHunks(BASE, hunks)).toEqual({ why });
  });
});

describe("the page", () => {
  const entry = { id: "one", bug: "Forgets.", killedBy: ["a", "b", "budget:c"] };
  const edit = { base: "solution.ts", hunks: [["-x", "+y"]] };

  test("round-trips any edit of any text, even when saved on Windows", () => {
    const line = fc.constantFrom("a", "b", "}", "", "-a", "@@", "## a", "```");
    const text = fc
      .array(line, { maxLength: 25, size: "max" })
      .map((it) => [...it, "}\n"].join("\n"));
    const roundTrip = fc.property(text, text, (base, edited) => {
      const written = { ...entry, edit: { ...edit, hunks: makeHunks(base, edited) } };
      fc.pre(base !== edited);
      const [read] = parsePage(withEntry("# Mistakes", written).replaceAll("\n", "\r\n"));
      expect(read).toEqual({ ...written, line: 3 });
      expect(applyHunks(base, read!.edit!.hunks)).toBe(edited);
    });
    fc.assert(roundTrip, { seed: 1, numRuns: 500 });
  });

  test("keeps what an author wrote around an entry that is replaced", () => {
    const page = `${withEntry("My words.", { ...entry, edit })}\nA remark.\n\n## two\n\nA draft.\n`;
    const replaced = withEntry(page, { ...entry, edit: { ...edit, hunks: [["-x", "+z"]] } });
    expect(replaced).toBe(page.replace("+y", "+z"));
  });

  test("keeps a remark after the killers, and does not mistake its code span for a killer", () => {
    const page = "## one\n\nForgets. Caught by `a` and\n`b`. See `get`.\n";
    expect(parsePage(page)).toMatchObject([{ bug: "Forgets. See `get`.", killedBy: ["a", "b"] }]);
  });
});

describe("a merge", () => {
  const edited = BASE.replace("size > most", "size > most - most / 2");

  test("follows a rename into the code that the edit adds", () => {
    expect(mergeEdit(BASE, edited, BASE.replace("most", "#capacity"))).toBe(
      BASE.replace("most", "#capacity - #capacity / 2"),
    );
  });

  test("follows other changes to the same line", () => {
    const rewrite = (text: string) => text.replace("evict(", "return this.evict(\n    ");
    expect(mergeEdit(BASE, edited, rewrite(BASE))).toBe(rewrite(edited));
  });

  test("gives up when both sides change the same code", () => {
    expect(mergeEdit(BASE, edited, BASE.replace("size > most", "isFull"))).toBeUndefined();
  });
});
