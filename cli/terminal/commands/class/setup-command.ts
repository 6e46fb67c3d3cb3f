import { resolve } from "node:path";
import { pathFrom } from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode, KataError, requireOneOf } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import { classTasks } from "./class-tasks.ts";
import { PLATFORMS } from "./platforms/platforms.ts";
import { writeAutograder } from "./platforms/write-autograder.ts";
import { readRules } from "./read-rules.ts";
import type { CLASS_SETUP } from "./usage.ts";

const command = "class setup";
const OFFERED = ["gradescope", "github-actions", "student-repo"] as const;

/** Writes a platform's autograder, before there are any submissions. */
export async function run(ctx: CliContext, args: ArgsOf<typeof CLASS_SETUP>): Promise<ExitCode> {
  const { freshSeed } = args;
  const platform = requireOneOf(command, command, args.platform, OFFERED);
  const { due, latePenalty } = readRules(ctx, args, command, []);
  if (PLATFORMS[platform].isReadByStudents && due !== undefined) {
    const why = "a student's workflow applies no late rules; give them to kata class grade";
    throw new KataError("bad-option", { option: "--due", value: due, why, command });
  }
  const dir = resolve(ctx.cwd, args.out ?? platform);
  const tasks = await classTasks(ctx, args, command);
  const steps = await writeAutograder(ctx, {
    platform,
    ...tasks,
    dir,
    freshSeed,
    due,
    latePenalty,
  });
  ctx.stdout.write(
    args.json === true
      ? `${JSON.stringify({ schemaVersion: 1, platform, folder: dir, steps }, null, 2)}\n`
      : `Wrote ${pathFrom(ctx.cwd, dir)}\n${steps.join("\n")}\n`,
  );
  return EXIT.ok;
}
