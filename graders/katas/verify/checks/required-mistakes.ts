import { existsSync, readFileSync } from "node:fs";
import { readMistakes } from "../../mistakes/read-mistakes.ts";
import type { Finding } from "../../../model/finding.ts";
import type { Kata } from "../../../model/kata.ts";
import { parseModule } from "../../grading/run/static/parse-module.ts";
import type { Program } from "../../grading/run/static/syntax.ts";
import { canMutateAndRefuse, canRefuse, isClusterNode } from "../stock/reference-traits.ts";

interface RequiredMistake {
  readonly id: string;
  readonly bug: string;
  readonly appliesTo: (reference: Program) => boolean;
}

const REQUIRED: readonly RequiredMistake[] = [
  { id: "no-validation", bug: "accepts what a rule says to refuse", appliesTo: canRefuse },
  {
    id: "mutates-then-throws",
    bug: "has changed its state when it throws",
    appliesTo: canMutateAndRefuse,
  },
  {
    id: "no-copies",
    bug: "keeps or hands out what the caller can change",
    appliesTo: (reference) => !isClusterNode(reference),
  },
  { id: "module-state", bug: "shares state between instances", appliesTo: () => true },
];

/** The wrong answers include each common mistake that is possible in the reference. */
export const requiredMistakes = {
  id: "required-mistakes",
  async find(kata: Kata): Promise<Finding[]> {
    const { paths, manifest } = kata;
    const names = new Set(readMistakes(kata).map(({ name }) => name));
    const missing = REQUIRED.filter(
      ({ id }) =>
        !names.has(`wrong/${id}`) && (manifest.kind !== "system" || id === "module-state"),
    );
    if (missing.length === 0) return [];
    // Without a readable reference, nothing can be ruled out.
    const reference = existsSync(paths.reference)
      ? await parseModule(readFileSync(paths.reference, "utf8"))
      : "broken";
    return missing.map(({ id, bug, appliesTo }) => ({
      check: "required-mistakes",
      file: paths.isFlat ? paths.wrongDir : paths.mistakes,
      line: 1,
      message: `no mistake named ${id}, which ${bug}`,
      fix: "Add it; if nobody can make that mistake here, waive it in kata.json and say why.",
      about: id,
      ...(typeof reference !== "string" && !appliesTo(reference) && { isExempt: true }),
    }));
  },
};
