import { z } from "zod";
import { gradeText } from "../../ui/grade/grade-text.ts";
import { passedLevelText } from "../../ui/grade/level-text.ts";
import { findKataSlug } from "../find-slug.ts";
import { defineTool } from "../tool.ts";

export const GRADE_KATA = defineTool({
  name: "grade_kata",
  title: "Grade a kata",
  description:
    "Grades the user's saved code, and records the grade. Returns the score and a counterexample. After a pass, read_kata shows the next level.",
  input: z.strictObject({ kata: z.string().min(1).max(200).describe("Such as lru-cache") }),
  isReadOnly: false,
  async run({ workspace, signal, reportProgress }, { kata }) {
    const slug = await findKataSlug(kata, workspace.katas);
    const report = await workspace.katas.grade(
      { slug },
      { signal, onUpdate: ({ kind }) => reportProgress(kind) },
    );
    const { openLevel } = await workspace.katas.read({ slug });
    const text = gradeText(
      report,
      { cwd: workspace.name, columns: 80, color: false },
      { budgetedRules: openLevel?.budgetedRules ?? [] },
    );
    return [passedLevelText(report) ?? [], text].flat().join("\n\n");
  },
});
