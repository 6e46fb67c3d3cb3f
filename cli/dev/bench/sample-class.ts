import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readMistakes } from "../../../graders/katas/mistakes/read-mistakes.ts";
import type { Kata } from "../../../graders/model/kata.ts";
import { nameOf } from "../../../graders/model/slug.ts";

/** Picks each student's answer: a right one or, with `withMistakes`, right and wrong ones in turn. */
function answersOf(kata: Kata, withMistakes: boolean): (student: number) => string {
  const right = [kata.reference, ...kata.alternatives].map(({ file }) =>
    readFileSync(file, "utf8"),
  );
  const wrong = readMistakes(kata).flatMap(({ source }) =>
    typeof source === "string" ? source : [],
  );
  return (student) => {
    const answers = withMistakes && student % 2 === 1 ? wrong : right;
    return answers[(student >> 1) % answers.length] ?? "";
  };
}

/** Writes `<folder>/student-<n>/<slug>.ts`. No two files are identical, so each has to be graded. */
export function writeSampleClass(
  folder: string,
  katas: readonly Kata[],
  { students, withMistakes }: { readonly students: number; readonly withMistakes: boolean },
): void {
  for (const kata of katas) {
    const answerOf = answersOf(kata, withMistakes);
    for (let student = 0; student < students; student += 1) {
      const studentDir = join(folder, `student-${student + 1}`);
      mkdirSync(studentDir, { recursive: true });
      // Our solutions import their types from the stub.
      writeFileSync(
        join(studentDir, `${nameOf(kata.slug)}.stub.ts`),
        readFileSync(kata.paths.stub),
      );
      const source = answerOf(student).replace(
        /"[./]+katas\/.*\/stub\.ts"/g,
        `"./${nameOf(kata.slug)}.stub.ts"`,
      );
      writeFileSync(
        join(studentDir, `${nameOf(kata.slug)}.ts`),
        `// Student ${student + 1}\n${source}`,
      );
    }
  }
}
