import { readMistakes } from "../../mistakes/read-mistakes.ts";
import type { Finding } from "../../../model/finding.ts";
import type { FileCheck } from "../evidence.ts";

const MIN_WRONGS = 5;

/** The kata has enough wrong answers to catch, and an alternative design to accept. */
export const enoughSubjects: FileCheck = {
  id: "enough-subjects",
  find(kata) {
    const { paths, alternatives } = kata;
    const wrongs = readMistakes(kata);
    const findings: Finding[] = [];
    const add = (file: string, message: string, fix: string): void => {
      findings.push({ check: "enough-subjects", file, line: 1, message, fix });
    };
    if (wrongs.length < MIN_WRONGS) {
      const message = `${wrongs.length} wrong answers, at least ${MIN_WRONGS} are needed`;
      add(
        paths.isFlat ? paths.wrongDir : paths.mistakes,
        message,
        "Add mistakes that a candidate would make.",
      );
    }
    if (alternatives.length === 0) {
      const fix = "Add another correct design: it keeps the spec from judging a design.";
      add(paths.altDir, "no alternative", fix);
    }
    return findings;
  },
};
