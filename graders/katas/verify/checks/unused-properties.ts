import { readFileSync } from "node:fs";
import { lineOf } from "../../../model/finding.ts";
import type { EvidenceCheck } from "../evidence.ts";

/** Every property catches at least one wrong answer that names it. */
export const unusedProperties: EvidenceCheck = {
  id: "unused-properties",
  find({ kata, declared, matrix }) {
    const { spec: file } = kata.paths;
    const source = readFileSync(file, "utf8");
    const used = new Set(
      kata.wrongs.flatMap((wrong) => {
        const killers = new Set((matrix[wrong.name] ?? []).map(({ killer }) => killer));
        return wrong.killedBy.filter((killer) => killers.has(killer));
      }),
    );
    return declared
      .filter(({ id }) => !used.has(id))
      .map(({ id }) => ({
        check: "unused-properties",
        file,
        line: lineOf(source, `"${id}"`),
        message: `${id} catches no wrong answer that names it`,
        fix: "Add a wrong answer that only it catches, or drop the property.",
        about: id,
      }));
  },
};
