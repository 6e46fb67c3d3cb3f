import { existsSync, readFileSync } from "node:fs";
import { SHARED_RULES } from "../../catalog/paths.ts";
import { citedIds, sharedRules } from "../../catalog/shared-rules.ts";
import {
  declarationsOf,
  OPTIONAL_HEADINGS,
  parseStatement,
  STATEMENT_HEADINGS,
} from "../../catalog/statement.ts";
import { withLf } from "../../../files/line-endings.ts";
import { lineOf, type Finding } from "../../../model/finding.ts";
import type { FileCheck } from "../evidence.ts";

const MIN_HINTS = 3;

/** README.md has its headings, numbered rules, hints, and the stub as its interface. */
export const statement: FileCheck = {
  id: "statement",
  find({ paths: { statement: file, stub }, pack }) {
    if (!existsSync(file)) return [];
    const markdown = readFileSync(file, "utf8");
    const found = parseStatement(markdown);
    const findings: Finding[] = [];
    const add = (line: number, message: string, fix: string): void => {
      findings.push({ check: "statement", file, line, message, fix });
    };
    const headings = found.headings.map((heading) => heading.text).join(", ");
    const expected = STATEMENT_HEADINGS.filter(
      (heading) => !OPTIONAL_HEADINGS.includes(heading) || headings.includes(heading),
    );
    if (headings !== expected.join(", ")) {
      const fix = `Write them as ${expected.join(", ")}.`;
      add(1, `its headings are ${headings || "missing"}`, fix);
    }
    [...found.rules].forEach(([number, { line }], index) => {
      if (number === index + 1) return;
      add(line, `rule ${number} is in position ${index + 1}`, "Number the rules 1, 2, 3….");
    });
    if (found.rules.size === 0) add(1, "has no rules", "Number them 1. 2. 3. under ## Contract.");
    for (const id of citedIds(markdown).filter((cited) => !sharedRules().has(cited))) {
      add(lineOf(markdown, id), `there is no shared rule ${id}`, `Cite one from ${SHARED_RULES}`);
    }
    if (found.hints.length < MIN_HINTS) {
      const message = `${found.hints.length} hints, at least ${MIN_HINTS} are needed`;
      add(1, message, "Add <details> under ## Hints.");
    }
    if (existsSync(stub)) {
      const code = withLf(readFileSync(stub, "utf8")).trim();
      const { interface: shown } = found;
      if (declarationsOf(shown?.code.trim() ?? "") !== declarationsOf(code)) {
        const message = "the Interface block differs from stub.ts";
        add(
          shown?.line ?? 1,
          message,
          `Copy it: ${pack === undefined ? "npm run docs" : "kata --pack . author docs"}`,
        );
      }
    }
    return findings;
  },
};
