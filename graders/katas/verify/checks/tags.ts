import { readFileSync } from "node:fs";
import { readMistakes } from "../../mistakes/read-mistakes.ts";
import { readTags } from "../../mistakes/subject-tags.ts";
import type { Finding } from "../../../model/finding.ts";
import type { FileCheck } from "../evidence.ts";

/** Each wrong answer describes its bug and names its killers; each alternative describes its design. */
export const tags: FileCheck = {
  id: "tags",
  find(kata) {
    const findings: Finding[] = [];
    for (const { name: about, bug, killedBy, place } of readMistakes(kata)) {
      if (bug !== "" && killedBy.length > 0) continue;
      const message = `${about} does not say what is wrong with it, or what catches it`;
      const fix =
        place.file === kata.paths.mistakes
          ? "Write one sentence, then: Caught by `property-id`."
          : "Begin it with /** @bug one sentence, then @killedBy property-id */";
      findings.push({ check: "tags", ...place, message, fix, about });
    }
    for (const { file, name: about } of kata.alternatives) {
      if (readTags(readFileSync(file, "utf8")).design !== undefined) continue;
      const fix = "Begin it with /** @design one sentence */";
      findings.push({ check: "tags", file, line: 1, message: "lacks @design", fix, about });
    }
    return findings;
  },
};
