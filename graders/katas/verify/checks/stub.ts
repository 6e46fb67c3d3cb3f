import { existsSync, readFileSync } from "node:fs";
import { valueExports } from "../../catalog/stub-exports.ts";
import { lineOf, type Finding } from "../../../model/finding.ts";
import type { FileCheck } from "../evidence.ts";

/** stub.ts exports something to implement, throws `unimplemented` and has only public members. */
export const stub: FileCheck = {
  id: "stub",
  find({ paths: { stub: file } }) {
    if (!existsSync(file)) return [];
    const source = readFileSync(file, "utf8");
    const findings: Finding[] = [];
    const add = (line: number, message: string, fix: string): void => {
      findings.push({ check: "stub", file, line, message, fix });
    };
    if (valueExports(source).length === 0) {
      const fix = "Export the class or function that a candidate writes.";
      findings.push({
        check: "stub",
        file,
        line: 1,
        message: "exports no value",
        fix,
        isHarmful: true,
      });
    }
    if (!source.includes('throw new Error("unimplemented: ')) {
      const fix = 'Let each body be: throw new Error("unimplemented: Name.method")';
      add(1, "does not throw unimplemented", fix);
    }
    const hidden = /^[ \t]*(private|protected)\s|^[ \t]*#\w/m.exec(source);
    if (hidden !== null) {
      const fix =
        "Keep public members only: a private one makes every attempt fail the type check.";
      add(lineOf(source, hidden[0]), "has private members", fix);
    }
    return findings;
  },
};
