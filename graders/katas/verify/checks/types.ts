import type { Finding } from "../../../model/finding.ts";
import type { TypeCheck } from "../../grading/run/typecheck.ts";
import { allSubjects, type KataWithWrongs } from "../evidence.ts";

/**
 * Every subject compiles and matches the stub. A built-in kata is not run until this passes. A pack's
 * kata is run once its reference and its stub pass.
 */
export const types = {
  id: "types",
  find(kata: KataWithWrongs, checked: ReadonlyMap<string, TypeCheck>): Finding[] {
    const findings: Finding[] = [];
    for (const { file, name: about } of allSubjects(kata)) {
      const { problems = [], missing = [] } = checked.get(file) ?? {};
      for (const { file: source, line, message } of problems) {
        const fix = "Make it compile.";
        findings.push({ check: "types", file: source, line, message, fix, about });
      }
      for (const key of missing) {
        const message = `${about} does not export ${key}`;
        findings.push({ check: "types", file, line: 1, message, fix: "Export it.", about });
      }
    }
    return findings;
  },
};
