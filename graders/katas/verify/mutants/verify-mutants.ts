import { existsSync } from "node:fs";
import { KataError } from "../../../model/kata-error.ts";
import type { Kata } from "../../../model/kata.ts";
import type { TriedMutant, TriedMutants } from "../../../model/mutation.ts";
import { checkSurvivorMemory } from "./check-survivor-memory.ts";
import { judgeMutants, type MutantJudgement } from "./judge-mutants.ts";
import { makeMutants } from "./make-mutants.ts";
import { cacheMutants, mutantsKey, readMutants } from "./mutant-cache.ts";
import { runMutants } from "./run-mutants.ts";

export interface VerifyMutantsOptions {
  readonly root: string;
  /** Ignores the cache. */
  readonly fresh?: boolean;
  readonly signal?: AbortSignal;
  /** Reports progress in a few words. */
  readonly onStep?: (step: string) => void;
}

export interface MutantVerification extends MutantJudgement {
  readonly kata: string;
  readonly seconds: number;
  /** Whether every result came from the cache. */
  readonly cached: boolean;
}

/**
 * Runs mutation tests: which small changes to the reference does the spec miss?
 * @throws KataError `needs-package`, or `content-broken` if the reference, spec or stub is missing.
 */
export async function verifyMutants(
  kata: Kata,
  options: VerifyMutantsOptions,
): Promise<MutantVerification> {
  const startedMs = performance.now();
  const { spec, stub, reference } = kata.paths;
  const missingFile = [spec, stub, reference].find((file) => !existsSync(file));
  if (missingFile !== undefined) {
    throw new KataError("content-broken", { slug: kata.slug, why: `${missingFile} is missing` });
  }
  const key = mutantsKey(kata);
  const known = options.fresh === true ? undefined : readMutants(options.root, kata.slug, key);
  const tried = known ?? (await tryAll(kata, key, options));
  const weighed = await checkSurvivorMemory(kata, tried, options);
  if (weighed !== known && options.signal?.aborted !== true) {
    cacheMutants(options.root, kata.slug, weighed);
  }
  const seconds = Math.round((performance.now() - startedMs) / 100) / 10;
  return { kata: kata.slug, ...judgeMutants(kata, weighed), seconds, cached: weighed === known };
}

async function tryAll(
  kata: Kata,
  key: string,
  { signal, onStep }: VerifyMutantsOptions,
): Promise<TriedMutants> {
  onStep?.("making mutants");
  const source = await makeMutants(kata);
  const all = source.mutants.length;
  const log = await runMutants(kata, source, {
    ...(signal === undefined ? {} : { signal }),
    onTried: (count) => onStep?.(count === 0 ? "the reference" : `mutant ${count} of ${all}`),
  });
  const { loading = [], properties = [] } = log.baseline ?? {};
  const broken = properties.filter(({ held }) => !held).map(({ property }) => property);
  const quickest = properties.toSorted((one, two) => one.ms - two.ms);
  const mutants = source.mutants.flatMap((mutant): TriedMutant[] => {
    const fate = log.fates.get(mutant.number);
    if (fate === undefined) return [];
    const covering = quickest.filter(
      ({ hits }) => mutant.number in hits || loading.includes(mutant.number),
    );
    const coveredBy = covering.map(({ property }) => property);
    const by = fate.by === undefined ? {} : { by: fate.by };
    return [{ ...mutant, fate: fate.fate, ...by, coveredBy, isWeighed: false }];
  });
  return { key, broken, mutants };
}
