import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { format, resolveConfig } from "prettier";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { PackFolder } from "./pack-folder.ts";

const PRETTIER_CONFIG = join(PACKAGE_ROOT, ".prettierrc.json");

/** One kind for each scaffold. A full proof is slow, so only one of them gets it. */
const SCAFFOLDS = [
  { kind: "data-structure", isQuick: true },
  { kind: "codec", isQuick: true },
  { kind: "async", isQuick: true },
  { kind: "system", isQuick: true },
  { kind: "simulation", isQuick: false },
];

interface Verified {
  readonly results: { readonly findings: unknown[]; budgets: object }[];
}

test.each(SCAFFOLDS)(
  "a new $kind kata is formatted and verifies at once",
  async ({ kind, isQuick }) => {
    const place = await PackFolder.create("acme");
    const author = (...args: string[]) => place.kata(["--pack", "../acme", "author", ...args]);
    const made = await author("new", "fresh", "--chapter", "novel", "--kind", kind);
    expect(made).toMatchObject({ code: 0, stderr: "" });

    const files = [...made.stdout.matchAll(/^Wrote (.+)$/gm)].map(([, file = ""]) => file);
    expect(files).not.toEqual([]);
    expect(place.read("katas/novel/fresh/../../RULES.md")).toContain("**S1.");
    for (const filepath of files.map((file) => resolve(place.workspace, file))) {
      const text = readFileSync(filepath, "utf8");
      const style = await resolveConfig(filepath, { config: PRETTIER_CONFIG });
      expect(text, filepath).toBe(await format(text, { ...style, filepath }));
    }

    // The figures of a system's designs are measured, not copied.
    if (kind === "system")
      expect((await author("docs")).stdout).toMatch(/^Wrote.*NOTES.md\nWrote.*kata.json\n$/);
    expect(await author("docs", "--check")).toMatchObject({ code: 0 });

    const depth = isQuick ? ["--quick"] : [];
    const { stdout } = await author("verify", "acme/fresh", "--json", ...depth);
    const [result] = (JSON.parse(stdout) as Verified).results;
    expect(result?.findings).toEqual([]);
    if (!isQuick) expect(result?.budgets).toHaveProperty("reference");
  },
  240_000,
);
