import { EXIT, type ExitCode, readIndex } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { planDrills } from "../drill/plan-drills.ts";
import { mockOffer } from "../mock/mock-offer.ts";
import { writePage } from "../page/write-page.ts";
import { begunOf, chooseNext } from "../practice/next-kata.ts";
import { isByOlderSpec } from "../record/kata-record.ts";
import { readRecords } from "../record/records.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { statusText } from "./status-text.ts";

/** Where the user stands: what is passed, what is begun, what comes next. */
export async function run(ctx: CliContext, { json, html }: ArgsOf<"status">): Promise<ExitCode> {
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
  const mock = mockOffer(findWorkspace(ctx.cwd), records, ctx.now()) ?? null;
  const outdated = index
    .filter((entry) => isByOlderSpec(records.of(entry.slug), entry))
    .map(({ slug }) => slug);
  const status = { katas: index.length, passed, begun, due, outdated, mock, next: next ?? null };
  if (html !== undefined) {
    const { statusHtml } = await import("./status-html.ts");
    const sources = {
      workspace: findWorkspace(ctx.cwd),
      index,
      records,
      now: ctx.now(),
      stderr: ctx.stderr,
    };
    const page = writePage(ctx.cwd, html, statusHtml(status, sources));
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, page)}\n`);
  }
  ctx.stdout.write(
    json === true
      ? `${JSON.stringify({ schemaVersion: 1, ...status }, null, 2)}\n`
      : statusText(status, ctx),
  );
  return EXIT.ok;
}
