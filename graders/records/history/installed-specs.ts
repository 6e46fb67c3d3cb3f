import { loadKata } from "../../katas/catalog/catalog.ts";
import { shortHash } from "../../katas/catalog/hash/short-hash.ts";
import { equalSpecs } from "../../katas/catalog/hash/spec-hash.ts";
import { readIndex } from "../../katas/catalog/read-index.ts";
import type { Context } from "../../model/context.ts";
import { KataError } from "../../model/kata-error.ts";
import {
  type InLanguage,
  isByOtherPythonSpec,
  type SpecVersion,
} from "../../model/spec-version.ts";

/** By kata: every spec version whose scores still count. The installed version is last. */
export type InstalledSpecs = ReadonlyMap<string, readonly SpecVersion[]>;

/**
 * Computes these katas' specs from their current files, not from the index. An unreadable pack kata
 * is left out, so that the others can still be compared.
 */
export async function installedSpecs(
  ctx: Context,
  grades: readonly { readonly kata: string }[],
): Promise<InstalledSpecs> {
  const wanted = new Set(grades.map(({ kata }) => kata));
  const specs = new Map<string, readonly SpecVersion[]>();
  for (const { slug, pack, pythonSpecVersion } of await readIndex(ctx)) {
    if (!wanted.has(slug)) continue;
    try {
      const versions = equalSpecs(loadKata(ctx, slug));
      specs.set(
        slug,
        versions.map((it) => ({ ...it, pythonSpecVersion })),
      );
    } catch (error) {
      if (pack === undefined || !(error instanceof KataError)) throw error;
    }
  }
  return specs;
}

interface Judged extends InLanguage {
  readonly kata: string;
  readonly specHash: string;
  readonly referenceHash?: string | undefined;
}

/**
 * Relabels a grade with the oldest equivalent spec, so that grades from all equivalent specs form
 * one group, even when an older release reads them. A grade by other Python tests gets a label of its
 * own, as if it came from another spec.
 */
export function byOldestSpec<Grade extends Judged>(grade: Grade, specs: InstalledSpecs): Grade {
  const versions = specs.get(grade.kata) ?? [];
  const version = versions.find(({ specHash }) => specHash === grade.specHash);
  const [oldest] = versions;
  if (version === undefined || oldest === undefined) return grade;
  const referenceHash = grade.referenceHash ?? version.reference;
  const specHash = isByOtherPythonSpec(grade, version)
    ? shortHash([oldest.specHash, `python ${grade.pythonSpecVersion ?? 1}`])
    : oldest.specHash;
  return { ...grade, specHash, referenceHash };
}
