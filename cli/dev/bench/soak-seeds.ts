import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { runSubjects } from "../../../graders/katas/verify/run-subjects.ts";

/*
 * `npm run soak:seeds [seeds [slug…]]`: runs each spec on its reference with many seeds. Every full grade
 * draws a fresh seed, and a proof's 20 seeds often miss an invalid input that one seed in 20 produces.
 */
const [count = "100", ...requested] = process.argv.slice(2);
const seeds = Array.from({ length: Number(count) }, (_, index) => index + 1);

for (const place of findKatas(PACKAGE_ROOT)) {
  if (requested.length > 0 && !requested.includes(place.slug)) continue;
  const kata = loadKataAt(PACKAGE_ROOT, place);
  const { file } = kata.reference;
  const planned = seeds.map((seed) => ({ name: `seed ${seed}`, file, seed, briefly: true }));
  const { subjects } = await runSubjects(kata, planned, 0);
  const failures = planned.flatMap(({ name }) => {
    const run = subjects.get(name);
    if (run?.end.kind !== "complete") return [`${name}: did not finish`];
    return run.records
      .filter(({ outcome }) => outcome !== "held")
      .map(({ id, outcome }) => `${name}: ${id} ${outcome}`);
  });
  const lines = [`${kata.slug}: ${failures.length} failures in ${count} seeds`, ...failures];
  process.stdout.write(`${lines.join("\n  ")}\n`);
  if (failures.length > 0) process.exitCode = 1;
}
