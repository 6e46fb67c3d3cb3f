import type { System } from "../../task/system.ts";
import type { Problem } from "./problem.ts";

const WHY_A_LETTER =
  "Sheets store the letter that is ticked. Once the letters are written down, you can reorder the options and keep learners' answers.";

/** A remark on each question whose letters still come from the order of its options. */
export function missingOptionLetters({ design }: System): Problem[] {
  const remarks: Problem[] = [];
  for (const [id, { at, options }] of Object.entries(design?.questions ?? {})) {
    // A question at a step needs no letters, since its answer is stored by the option's ID.
    if (at !== undefined || options.some(({ letter }) => letter !== undefined)) continue;
    remarks.push({
      check: "ids",
      place: ["design", "questions", id, "options"],
      message: 'Add "letter": "a" to the first of these options, "b" to the second, and so on.',
      fix: WHY_A_LETTER,
      isRemark: true,
    });
  }
  return remarks;
}
