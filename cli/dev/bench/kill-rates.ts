import { readMistakes } from "../../../graders/katas/mistakes/read-mistakes.ts";
import { withWrongAnswers } from "../../../graders/katas/mistakes/with-wrong-answers.ts";
import { gradeOnce, simulationKatas } from "./grade-once.ts";

const SEEDS = 10;
const GOAL = 9;

/** Prints how many seeds kill each wrong answer when no scenario is pinned. */
export async function killRates(slugs: readonly string[]): Promise<void> {
  const katas = simulationKatas().filter(({ slug }) => slugs.length === 0 || slugs.includes(slug));
  for (const kata of katas) {
    await withWrongAnswers(kata, readMistakes(kata), async (wrongs) => {
      for (const { id, file } of wrongs) report(kata.slug, id, file);
    });
  }
}

function report(slug: string, id: string, file: string): void {
  let killed = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const { properties } = gradeOnce(slug, file, "--no-pins", "--seed", String(seed));
    if (properties.some(({ outcome }) => outcome !== "held")) killed += 1;
  }
  const mark = killed >= GOAL ? "✓" : "✗";
  process.stdout.write(`${mark} ${slug}/${id} ${killed} of ${SEEDS} seeds\n`);
  if (killed < GOAL) process.exitCode = 1;
}
