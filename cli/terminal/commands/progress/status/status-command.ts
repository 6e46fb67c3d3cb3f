import { pathFrom } from "../../../../../graders/files/index.ts";
import { EXIT, type ExitCode, requireOneOf } from "../../../../../graders/model/index.ts";
import { findWorkspace, warnOfUnreadableWork } from "../../../../../graders/records/index.ts";
import {
  readStatus,
  readReadiness,
  SKILLS,
  withCardQuestions,
} from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { writePage } from "../../../../ui/page/write-page.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { STATUS } from "../usage.ts";
import { skillText } from "./skills-text.ts";
import { statusText } from "./status-text.ts";

/** Shows the user's progress: their skills, their work so far, and what is next. @throws KataError `bad-option` */
export async function run(
  given: CliContext,
  { json, html, skill }: ArgsOf<typeof STATUS>,
): Promise<ExitCode> {
  const ctx = { ...given, stderr: withoutRepeats(given.stderr) };
  warnOfUnreadableWork(ctx, findWorkspace(ctx.cwd));
  if (skill !== undefined) return await showSkill(ctx, skill, json === true);
  const sources = await readStatus(ctx);
  const readiness = await readReadiness(ctx, { listsReplaced: html !== undefined });
  const { status, agenda } = sources;
  if (html !== undefined) {
    const { readProgress } = await import("../../../../../graders/study/status/read-progress.ts");
    const { statusHtml } = await import("../../../../ui/progress/progress-files.tsx");
    const progress = {
      ...(await readProgress(ctx, sources)),
      readiness: await withCardQuestions(ctx, readiness),
    };
    const page = writePage(ctx.cwd, html, statusHtml(progress));
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, page)}\n`);
  }
  // Omits the evidence, which is long. `--skill` prints it.
  const skills = readiness.skills.map((it) => ({ ...it, evidence: undefined }));
  ctx.stdout.write(
    json === true
      ? jsonText({ ...status, step: agenda.step, skills, focus: readiness.focus })
      : statusText(status, agenda, readiness, ctx),
  );
  return EXIT.ok;
}

async function showSkill(ctx: CliContext, name: string, isJson: boolean): Promise<ExitCode> {
  const skill = requireOneOf("status", "--skill", name, Object.keys(SKILLS));
  const { skills } = await withCardQuestions(ctx, await readReadiness(ctx));
  for (const report of skills.filter((it) => it.skill === skill))
    ctx.stdout.write(isJson ? jsonText(report) : skillText(report, ctx));
  return EXIT.ok;
}

/** Wraps stderr to print each message once, because several functions may warn about the same damaged file. */
function withoutRepeats(output: CliContext["stderr"]): CliContext["stderr"] {
  const written = new Set<string>();
  return {
    write(text) {
      if (!written.has(text)) output.write(text);
      written.add(text);
    },
  };
}

function jsonText(fields: object): string {
  return `${JSON.stringify({ schemaVersion: 1, ...fields }, null, 2)}\n`;
}
