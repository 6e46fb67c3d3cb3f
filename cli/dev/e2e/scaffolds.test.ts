import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/index.ts";
import { PackFolder } from "./pack-folder.ts";

/** Each kind of kata with a scaffold, and the checks that may have findings right after `new`. */
const SCAFFOLDS: readonly { readonly kind: string; readonly unfinished: readonly string[] }[] = [
  { kind: "simulation", unfinished: [] },
];

interface Verified {
  readonly results: { readonly findings: { readonly checkId: string }[]; budgets: object }[];
}

test.each(SCAFFOLDS)(
  "a new $kind kata is formatted and verifies at once",
  async ({ kind, unfinished }) => {
    const place = await PackFolder.create("acme");
    const author = (...args: string[]) => place.kata(["--pack", "../acme", "author", ...args]);
    const made = await author("new", "fresh", "--chapter", "basics", "--kind", kind);
    expect(made).toMatchObject({ code: 0, stderr: "" });

    const files = [...made.stdout.matchAll(/^Wrote (.+)$/gm)].map(([, file = ""]) => file);
    const prettier = join(PACKAGE_ROOT, "node_modules/prettier/bin/prettier.cjs");
    const check = [prettier, "--config", join(PACKAGE_ROOT, ".prettierrc.json"), "--check"];
    execFileSync(process.execPath, [...check, ...files], { cwd: place.workspace });

    const { stdout } = await author("verify", "acme/fresh", "--json");
    const [result] = (JSON.parse(stdout) as Verified).results;
    expect(result?.findings.filter(({ checkId }) => !unfinished.includes(checkId))).toEqual([]);
    expect(result?.budgets).toHaveProperty("reference");
  },
  240_000,
);
