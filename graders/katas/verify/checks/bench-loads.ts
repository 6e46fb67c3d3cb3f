import { existsSync } from "node:fs";
import type { Finding } from "../../../model/finding.ts";
import { measureBudgets } from "../../grading/run/measure-budgets.ts";
import type { Trial } from "../evidence.ts";

/** A quick check measures no budget, but the bench must load, or no attempt could be solved. */
export const benchLoads = {
  id: "bench-loads",
  async find({ kata, depth, signal, job }: Trial): Promise<Finding[]> {
    const file = kata.paths.bench;
    if (depth !== "quick" || !existsSync(file)) return [];
    const { broken, process } = await job(() =>
      measureBudgets(kata, kata.reference.file, "nothing", { signal }),
    );
    if (broken === undefined || signal.aborted) return [];
    const message = `the bench does not load: ${broken}`;
    const fix = "Fix what the bench does when it is imported.";
    return [
      {
        check: "bench-loads",
        file,
        line: 1,
        message,
        fix,
        ...(process.doubt !== undefined && { timing: "unclear" }),
      },
    ];
  },
};
