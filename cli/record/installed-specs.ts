import {
  KataError,
  equalSpecs,
  loadKata,
  type SpecVersion,
  readIndex,
} from "../../graders/index.ts";
import type { CliContext } from "../context.ts";

/** By kata: every spec whose scores count like those of the one that is here, which is the last. */
export type InstalledSpecs = ReadonlyMap<string, readonly SpecVersion[]>;

/**
 * The specs of some katas as their files are now, whatever the index says. A pack's kata that cannot be
 * read has none: it must not keep the others from being compared.
 */
export async function installedSpecs(
  ctx: CliContext,
  grades: readonly { readonly kata: string }[],
): Promise<InstalledSpecs> {
  const wanted = new Set(grades.map(({ kata }) => kata));
  const specs = new Map<string, readonly SpecVersion[]>();
  for (const { slug, pack } of (await readIndex(ctx)).filter((entry) => wanted.has(entry.slug))) {
    try {
      specs.set(slug, equalSpecs(loadKata(ctx, slug)));
    } catch (error) {
      if (pack === undefined || !(error instanceof KataError)) throw error;
    }
  }
  return specs;
}

interface Judged {
  readonly kata: string;
  readonly specHash: string;
  readonly referenceHash?: string | undefined;
}

/**
 * A grade as the oldest of the specs would have given it, for which scores count the same: so grades
 * by all of them are one group, also for a kata of that time.
 */
export function byOldestSpec<Grade extends Judged>(grade: Grade, specs: InstalledSpecs): Grade {
  const versions = specs.get(grade.kata) ?? [];
  const version = versions.find(({ specHash }) => specHash === grade.specHash);
  const [oldest] = versions;
  if (version === undefined || oldest === undefined) return grade;
  const referenceHash = grade.referenceHash ?? version.reference;
  return { ...grade, specHash: oldest.specHash, referenceHash };
}
