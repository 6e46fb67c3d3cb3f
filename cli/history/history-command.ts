import { EXIT, type ExitCode, findKata } from "../../graders/index.ts";
import { readReviews } from "../cards/review-log.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { writePage } from "../page/write-page.ts";
import { installedSpecs } from "../record/installed-specs.ts";
import { mocksOf, readRecords } from "../record/records.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { formatMinutes, formatsText } from "./format-minutes.ts";
import { historyText, kataHistoryText } from "./history-text.ts";
import { kataHistories, type KataHistory } from "./kata-history.ts";

/** Looks back on every attempt, or on those at one kata. */
export async function run(
  ctx: CliContext,
  { slug, html, json }: ArgsOf<"history">,
): Promise<ExitCode> {
  const records = readRecords(ctx);
  const all = kataHistories(records.all, await installedSpecs(ctx, records.all));
  const formats =
    slug === undefined ? formatMinutes(records, readReviews(findWorkspace(ctx.cwd), ctx)) : [];
  const mocks = mocksOf(records).filter(({ kata }) => kata === (slug ?? kata));
  const katas = slug === undefined ? all : await ofOne(ctx, all, slug);
  if (html !== undefined) {
    const { historyHtml } = await import("./history-html.ts");
    const page = writePage(ctx.cwd, html, historyHtml(katas));
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, page)}\n`);
  }
  const rounds = formats.length === 0 ? "" : `${formatsText(formats, ctx)}\n\n`;
  const facts = { schemaVersion: 1, katas, formats, mocks };
  ctx.stdout.write(
    json === true ? `${JSON.stringify(facts, null, 2)}\n` : rounds + asText(ctx, katas, slug),
  );
  return EXIT.ok;
}

/** One kata's, which may be gone since. @throws KataError `unknown-kata` when it was never here. */
async function ofOne(
  ctx: CliContext,
  all: readonly KataHistory[],
  slug: string,
): Promise<readonly KataHistory[]> {
  const found = all.filter(({ kata }) => kata === slug);
  if (found.length === 0) await findKata(ctx, slug);
  return found;
}

function asText(ctx: CliContext, katas: readonly KataHistory[], slug: string | undefined): string {
  const [only] = katas;
  if (only === undefined) {
    const begin = `kata start ${slug ?? "bloom-filter"}`;
    return `No attempt yet${slug === undefined ? "" : ` at ${slug}`}. Start one: ${begin}\n`;
  }
  return slug === undefined ? historyText(katas, ctx) : kataHistoryText(only, ctx);
}
