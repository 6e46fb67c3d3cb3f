import { join } from "node:path";
import { activeProtections, checkWorkerUser, workerUser } from "../../../../graders/katas/index.ts";
import { type Kata, KataError } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { hasConsent } from "../../dialogues/consent.ts";

/**
 * Warns about missing protections. Without bubblewrap the teacher must consent once, unless
 * attempts run as a separate user who cannot read the solutions or write the results.
 * @throws KataError `no-bubblewrap` or `worker-user`
 */
export async function requireSandbox(
  ctx: CliContext,
  katas: readonly Kata[],
  results: string,
  isAccepted: boolean,
): Promise<void> {
  const missing = activeProtections()
    .filter(({ active }) => !active)
    .map(({ id, detail }) => ({ id, why: detail.replaceAll("your code", "a student's code") }));
  for (const { id, why } of missing) ctx.stderr.write(`Warning: no ${id}: ${why}.\n`);
  if (workerUser() !== undefined) {
    const solutions = katas.flatMap(({ reference, alternatives }) => [reference, ...alternatives]);
    const unwritable = [results, join(results, "state"), join(results, "state", "grades")];
    checkWorkerUser(
      solutions.map(({ file }) => file),
      unwritable,
    );
    ctx.stderr.write("Attempts run as a separate user instead.\n");
    return;
  }
  const bubblewrap = missing.find(({ id }) => id === "bwrap");
  if (bubblewrap === undefined || isAccepted) return;
  const question = "Run students' code without bubblewrap on this machine, now and later?";
  if (await hasConsent(ctx, "classes-without-bubblewrap", question)) return;
  throw new KataError("no-bubblewrap", { why: bubblewrap.why });
}
