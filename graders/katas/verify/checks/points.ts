import { readFileSync } from "node:fs";
import { lineOf, type Finding } from "../../../model/finding.ts";
import type { EvidenceCheck } from "../evidence.ts";

/** The points add up to 100, and every ID is a string literal, so that it can be searched for. */
export const points: EvidenceCheck = {
  id: "points",
  find({ kata, declared }) {
    const { spec: file } = kata.paths;
    const source = readFileSync(file, "utf8");
    const findings: Finding[] = [];
    const total = declared.reduce((sum, property) => sum + property.points, 0);
    if (total !== 100) {
      const message = `the points sum to ${total}`;
      const fix = "Make them sum to 100.";
      findings.push({
        check: "points",
        file,
        line: 1,
        message,
        fix,
        ...(total === 0 && { isHarmful: true }),
      });
    }
    for (const { id } of declared.filter((property) => !source.includes(`"${property.id}"`))) {
      const message = `${id} is not a literal`;
      const line = lineOf(source, id);
      findings.push({ check: "points", file, line, message, fix: "Write the id out.", about: id });
    }
    return findings;
  },
};
