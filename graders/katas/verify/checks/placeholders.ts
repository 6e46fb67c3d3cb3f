import { existsSync, readFileSync } from "node:fs";
import { specFiles } from "../../catalog/families.ts";
import { chapterPage } from "../../catalog/paths.ts";
import type { FileCheck } from "../evidence.ts";

/** What authors, and the scaffolds of older versions, leave where something is still unwritten. */
const PLACEHOLDER = /\bTODO\b/;

/** All placeholders are filled in. */
export const placeholders: FileCheck = {
  id: "placeholders",
  find({ paths, chapter }, root) {
    const { statement, stub, reference, notes } = paths;
    const files = [
      stub,
      statement,
      ...specFiles(paths),
      reference,
      notes,
      chapterPage(root, chapter),
    ];
    return files
      .filter((file) => existsSync(file))
      .flatMap((file) => {
        const lines = readFileSync(file, "utf8").split("\n");
        const count = lines.filter((line) => PLACEHOLDER.test(line)).length;
        const line = lines.findIndex((text) => PLACEHOLDER.test(text)) + 1;
        if (count === 0) return [];
        const message = count === 1 ? "says TODO" : `says TODO in ${count} lines`;
        const finding = {
          check: "placeholders",
          file,
          line,
          message,
          fix: "Write what belongs there.",
        };
        // In a stub, and so in a statement's code, a TODO may be meant for the student.
        const prose = file === statement ? lines.join("\n").replaceAll(/```[^]*?```/g, "") : "";
        return [PLACEHOLDER.test(prose) ? { ...finding, isHarmful: true } : finding];
      });
  },
};
