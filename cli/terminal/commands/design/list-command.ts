import { existsSync } from "node:fs";
import { join } from "node:path";
import { findSystems } from "../../../../graders/designs/index.ts";
import { readInput } from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode, KataError, MAX_BYTES } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { padEnd } from "../../../ui/text/fit.ts";
import { createStyle, textWidth } from "../../../ui/text/style.ts";
import type { ArgsOf } from "../args-of.ts";
import type { WORKSHEET_LIST } from "./usage.ts";

interface SystemSummary {
  readonly slug: string;
  readonly title: string;
  readonly level: string;
  readonly estimates: number;
  /** Whether worksheets/<slug>.md exists in the workspace. */
  readonly started: boolean;
}

const LEVEL_ORDER = ["beginner", "intermediate", "advanced"];

/**
 * Lists the systems. Definitions are not validated here, because that would dominate the run time.
 */
export async function run(
  ctx: CliContext,
  { json }: ArgsOf<typeof WORKSHEET_LIST>,
): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const systems = [...findSystems(workspace)]
    .map(([slug, file]) => readSummary(workspace, slug, file))
    .toSorted((a, b) => LEVEL_ORDER.indexOf(a.level) - LEVEL_ORDER.indexOf(b.level));
  if (json) {
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, systems }, null, 2)}\n`);
    return EXIT.ok;
  }
  const { bold, dim } = createStyle(ctx.color);
  const width = Math.max(...systems.map(({ slug }) => textWidth(slug)));
  const titles = Math.max(...systems.map(({ title }) => textWidth(title)));
  const lines = systems.map(({ slug, title, level, estimates, started }) => {
    const state = started ? `worksheets/${slug}.md` : dim(`${estimates} estimates`);
    return `  ${slug.padEnd(width)}  ${padEnd(title, titles)}  ${level.padEnd(12)}  ${state}`.trimEnd();
  });
  const next = systems.find(({ started }) => !started) ?? systems[0];
  ctx.stdout.write(
    `${bold("Design-interview worksheets")}\n${lines.join("\n")}\n\nNext: kata worksheet ${next?.slug}\n`,
  );
  return EXIT.ok;
}

function readSummary(workspace: string, slug: string, file: string): SystemSummary {
  try {
    const text = readInput(file, MAX_BYTES.definition).toString();
    const { title, level, estimates } = JSON.parse(text) as {
      title?: unknown;
      level?: unknown;
      estimates?: object;
    };
    const started = existsSync(join(workspace, "worksheets", `${slug}.md`));
    const count = Object.keys(estimates ?? {}).length;
    return { slug, title: String(title), level: String(level), estimates: count, started };
  } catch (error) {
    const why = `it is not JSON: ${(error as Error).message}`;
    throw new KataError("definition-invalid", { slug, why }, error);
  }
}
