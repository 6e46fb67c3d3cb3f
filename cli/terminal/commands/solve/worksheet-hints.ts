import { findSystem, hasWalkThrough } from "../../../../graders/designs/index.ts";

/** The ways to get help with a worksheet, from the mildest to our answer. */
export function worksheetHintsText(workspace: string, slug: string): string {
  const walkThrough = ["How a design grows", `kata worksheet walk-through ${slug} --stage 1`];
  const steps = [
    ["What to fix next", `kata worksheet grade ${slug}`],
    ["Formulas and tips", `kata worksheet ${slug} --hints --out -`],
    ...(hasWalkThrough(findSystem(workspace, slug)) ? [walkThrough] : []),
    ["Our answer", `kata worksheet ${slug} --for answers`],
  ];
  const lines = steps.map(([what, command]) => `  ${`${what}:`.padEnd(20)}${command}\n`);
  return `Help with the worksheet ${slug}. Each step gives away more:\n${lines.join("")}`;
}
