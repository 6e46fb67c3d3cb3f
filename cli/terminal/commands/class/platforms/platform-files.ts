import type { ClassState, StudentMarks } from "../../../../../graders/class/index.ts";
import { canvasCsv } from "./canvas-csv.ts";
import { gradescopeResults } from "./gradescope-results.ts";
import { moodleCsv } from "./moodle-csv.ts";
import { planUpload } from "./plan-upload.ts";

type File = readonly [name: string, text: string];

/** The files that `--format` asks for. */
export function platformFiles(
  { rules }: ClassState,
  students: readonly StudentMarks[],
  cwd: string,
): File[] {
  return (rules.formats ?? []).flatMap((format): File[] => {
    switch (format) {
      case "moodle":
        return [["moodle.csv", moodleCsv(planUpload(format, rules, students))]];
      case "canvas":
        return [["canvas.csv", canvasCsv(planUpload(format, rules, students), rules)]];
      case "gradescope":
        return students.map((it) => [
          `gradescope/results/${it.folder}/results.json`,
          `${JSON.stringify(gradescopeResults(it, cwd), null, 2)}\n`,
        ]);
    }
  });
}
