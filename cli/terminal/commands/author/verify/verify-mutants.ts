import { cannotWrite } from "../../../../../graders/files/index.ts";
import {
  type MutantVerification,
  recordEquivalent,
  verifyMutants,
} from "../../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, type Kata, KataError } from "../../../../../graders/model/index.ts";
import type { CliContext } from "../../../../context.ts";
import { requireEditable } from "../../../../workspace/packs/may-edit.ts";
import { BatchProgress } from "../../../io/batch-progress.ts";
import { untilInterrupted } from "../../../io/interrupt.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { VERIFY } from "../usage.ts";
import { mutantsTable, mutantsText } from "./mutants-text.ts";

/** `--mutants`: exits 0 if the specs kill enough mutants, and 1 on findings. */
export async function showMutants(
  ctx: CliContext,
  katas: readonly Kata[],
  { json, fresh = false }: ArgsOf<typeof VERIFY>,
): Promise<ExitCode> {
  const results: MutantVerification[] = [];
  const progress = new BatchProgress(ctx, katas.length);
  for (const kata of katas) {
    const result = await runMutants(ctx, kata, { progress, fresh });
    results.push(result);
    if (json !== true) ctx.stdout.write(mutantsText(result, kata.reference.file, ctx));
  }
  if (json === true) {
    const document = { schemaVersion: 1, results };
    ctx.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
  } else {
    ctx.stdout.write(summary(results, ctx));
  }
  return results.every(({ findings }) => findings.length === 0) ? EXIT.ok : EXIT.failed;
}

function summary(results: readonly MutantVerification[], ctx: CliContext): string {
  if (results.length === 0) return "Nothing has changed: there are no mutants to try.\n";
  return results.length > 1 ? mutantsTable(results, ctx) : "";
}

/** `--equivalent <id> --reason <why>`: marks a mutant as equivalent in kata.json. */
export async function recordMutant(
  ctx: CliContext,
  katas: readonly Kata[],
  { equivalent: id, reason, json }: ArgsOf<typeof VERIFY>,
): Promise<ExitCode> {
  const badOption = (option: string, value: string, why: string): KataError =>
    new KataError("bad-option", { option, value, why, command: "author verify" });
  if (id === undefined) {
    throw badOption("--reason", "a reason alone", "say which mutant it is for: --equivalent <id>");
  }
  if (reason === undefined) {
    throw badOption("--equivalent", "no reason", "explain why it is equivalent: --reason <why>");
  }
  const [kata] = katas;
  if (kata === undefined || katas.length > 1) {
    throw badOption(
      "--equivalent",
      `${katas.length} katas`,
      "name the one kata that the mutant belongs to",
    );
  }
  requireEditable(ctx, kata.root);
  const { mutants } = await runMutants(ctx, kata, { progress: new BatchProgress(ctx, 1) });
  try {
    const record = recordEquivalent(kata, mutants, { id, reason });
    const text = `Recorded in ${kata.paths.manifest}:\n  ${record.change}\n  ${record.reason}\n`;
    ctx.stdout.write(json === true ? `${JSON.stringify(record)}\n` : text);
  } catch (error) {
    throw cannotWrite(kata.paths.manifest, error);
  }
  return EXIT.ok;
}

async function runMutants(
  ctx: CliContext,
  kata: Kata,
  { progress, fresh = false }: { progress: BatchProgress; fresh?: boolean },
): Promise<MutantVerification> {
  return untilInterrupted(async (signal) => {
    const onStep = (step: string): void => progress.step(kata.slug, step);
    const task = verifyMutants(kata, { root: kata.root, fresh, signal, onStep });
    const result = await task.finally(() => {
      progress.finished(kata.slug);
      progress.clear();
    });
    if (signal.aborted) throw new KataError("interrupted", { slug: kata.slug });
    return result;
  });
}
