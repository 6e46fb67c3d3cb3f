import { EXIT, type ExitCode, readIndex } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { planDrills } from "../drill/plan-drills.ts";
import { readRecords } from "../record/records.ts";
import { begunOf, chooseNext } from "./next-kata.ts";
import { statusText } from "./status-text.ts";

/** Where the user stands: what is passed, what is begun, what comes next. */
export async function run(ctx: CliContext, { json }: ArgsOf<"status">): Promise<ExitCode> {
  const index = (await readIndex(ctx)).filter(({ status }) => status !== "draft");
  const records = readRecords(ctx);
  const next = chooseNext(index, records);
  const begun = begunOf(index, records).map(({ kata, best }) => ({
    slug: kata,
    best: best?.points ?? 0,
  }));
  const passed = index.filter(({ slug }) => records.of(slug).state === "passed").length;
  const drills = await planDrills(records, index, ctx.now());
  const due = drills.filter(({ inDays }) => inDays <= 0).map(({ slug }) => slug);
  const status = { katas: index.length, passed, begun, due, next: next ?? null };
  ctx.stdout.write(
    json === true
      ? `${JSON.stringify({ schemaVersion: 1, ...status }, null, 2)}\n`
      : statusText(status, ctx),
  );
  return EXIT.ok;
}
