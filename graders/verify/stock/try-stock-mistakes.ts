import { readFileSync } from "node:fs";
import { COMMON_SEED } from "../../grade/grade-attempt.ts";
import type { Mistake } from "../../mistakes/read-mistakes.ts";
import { withWrongs } from "../../mistakes/with-wrongs.ts";
import type { SubjectRun } from "../../run/run-spec.ts";
import { parseModule } from "../../run/static/syntax.ts";
import type { Trial } from "../evidence.ts";
import { runSubjects } from "../run-subjects.ts";
import { insert } from "./reference-source.ts";
import { STOCK_MISTAKES } from "./stock-mistakes.ts";

export interface StockResult {
  readonly id: string;
  readonly fate: "caught" | "survived" | "does-not-apply";
  /** The property that caught it, or why it does not apply. */
  readonly why?: string;
}

/** Plants each stock mistake in the reference and runs the spec on it, at the common seed. */
export async function tryStockMistakes({
  kata,
  signal,
  job,
  onStep,
}: Trial): Promise<StockResult[]> {
  const { file } = kata.reference;
  const reference = readFileSync(file, "utf8");
  const program = await parseModule(reference);
  if (typeof program === "string") return [];
  const planted = STOCK_MISTAKES.flatMap(({ id, bug, prelude, plant }) =>
    plant(program)
      .filter((insertions) => insertions.length > 0)
      .map((insertions, index): Mistake => ({
        id: `${id}.${index}`,
        name: `${id}.${index}`,
        bug,
        killedBy: [],
        edit: { base: "solution.ts", hunks: [] },
        place: { file, line: 1 },
        source: `${prelude}\n${insert(reference, insertions)}`,
      })),
  );
  const { subjects } = await withWrongs(kata, planted, (wrongs) =>
    job(() => {
      const planned = wrongs.map(({ name, file }) => ({
        name,
        file,
        briefly: true,
        untilFailure: true,
      }));
      return runSubjects(kata, planned, COMMON_SEED, {
        signal,
        onSubject: (name) => onStep(`stock: ${name}`),
      });
    }),
  );
  return STOCK_MISTAKES.map(({ id, needs }): StockResult => {
    const runs = planted
      .filter(({ name }) => name.startsWith(`${id}.`))
      .map(({ name }) => subjects.get(name));
    if (runs.length === 0) return { id, fate: "does-not-apply", why: needs };
    if (runs.some((run) => run?.end.kind === "load-failed")) {
      return { id, fate: "does-not-apply", why: "the reference does not load with it" };
    }
    const killers = runs.map(killerOf);
    return killers.includes(undefined)
      ? { id, fate: "survived" }
      : { id, fate: "caught", why: killers.join(", ") };
  });
}

/** Being slow does not count: the planted code costs time of its own. */
function killerOf(run: SubjectRun | undefined): string | undefined {
  const broken = run?.records.find(
    ({ outcome }) => outcome === "violated" || outcome === "errored",
  );
  return broken?.id ?? (run?.end.kind === "stopped" ? run.end.property : undefined);
}
