import { writeManifest } from "../../catalog/write-manifest.ts";
import { KataError } from "../../../model/kata-error.ts";
import { EquivalentMutant } from "../../../model/kata-manifest.ts";
import type { Kata } from "../../../model/kata.ts";
import type { JudgedMutant } from "./judge-mutants.ts";

/**
 * Records in kata.json that a surviving mutant was reviewed and is equivalent to the reference.
 * Recording it again replaces the reason.
 * @throws KataError `unknown-mutant`, or `bad-option` if the reason is too short.
 */
export function recordEquivalent(
  kata: Kata,
  mutants: readonly JudgedMutant[],
  { id, reason }: { readonly id: string; readonly reason: string },
): EquivalentMutant {
  const mutant = mutants.find((tried) => tried.id === id);
  if (mutant === undefined || mutant.fate === "killed" || mutant.fate === "timed-out") {
    const why = mutant === undefined ? "none has this id" : `${mutant.by} notices it`;
    throw new KataError("unknown-mutant", { slug: kata.slug, id, why });
  }
  const change = [mutant.before, mutant.after].map((lines) => lines.join(" ")).join(" => ");
  const parsed = EquivalentMutant.safeParse({ id, change, reason: reason.trim() });
  if (!parsed.success) {
    const why = parsed.error.issues.map(({ message }) => message).join("; ");
    const params = {
      option: "--reason",
      value: JSON.stringify(reason),
      why,
      command: "author verify",
    };
    throw new KataError("bad-option", params);
  }
  writeManifest(kata.paths.manifest, (manifest) => {
    const others = (manifest.equivalentMutants ?? []).filter((record) => record.id !== id);
    const all = [...others, parsed.data].toSorted((a, b) => (a.id < b.id ? -1 : 1));
    return { equivalentMutants: all };
  });
  return parsed.data;
}
