import { existsSync } from "node:fs";
import { join } from "node:path";
import { EXIT, type ExitCode, KataError, isVacant, nameOf } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { readRepair } from "../repair/read-repair.ts";
import { repairFile } from "../repair/repair-folder.ts";
import { taskText } from "../repair/repair-text.ts";
import { oneKey } from "../terminal/one-key.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { createStyle } from "../terminal/style.ts";
import { clockText } from "../watch/watch-screen.ts";
import { run as interview } from "../worksheet/interview/interview-command.ts";
import { interviewFolder } from "../worksheet/interview/interview-folder.ts";
import { instantOf } from "../workspace/instant.ts";
import { removeState, warnIfDamaged } from "../workspace/state-file.ts";
import { ATTEMPTS, findWorkspace } from "../workspace/workspace.ts";
import { beginMock } from "./begin-mock.ts";
import { endMock } from "./end-mock.ts";
import { mockStateFile } from "./mock-state-file.ts";
import { type OpenMock, readMock } from "./open-mock.ts";

/** Starts a round, or goes on with the one that is under way. Its clock never cuts anybody off. */
export async function run(ctx: CliContext, args: ArgsOf<"mock">): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const json = args.json === true;
  if (args.drop === true && args.done !== true) return drop(ctx, workspace, json);
  const open = readMock(workspace);
  if (args.done === true) {
    if (open === undefined) throw new KataError("no-mock", {});
    await endMock(ctx, open, json);
    return EXIT.ok;
  }
  const isPresent = ctx.isTty && process.stdin.isTTY && !json;
  if (open === undefined && args.format === "design" && !isPresent) {
    throw new KataError("no-task", {
      format: "design",
      why: "an interview needs a terminal",
      next: "Run it in one, or fill in a sheet: kata worksheet",
    });
  }
  if (open !== undefined)
    ctx.stderr.write("This round is still under way. To start another: kata mock --drop\n");
  const mock = open ?? (await beginMock(ctx, args));
  ctx.stdout.write(
    json
      ? `${JSON.stringify({ schemaVersion: 1, state: "open", ...mock }, null, 2)}\n`
      : briefing(ctx, mock),
  );
  if (isPresent && (await hold(ctx, mock))) await endMock(ctx, mock, false);
  return EXIT.ok;
}

/** Works on a damaged round too: this is the way out of it. */
function drop(ctx: CliContext, workspace: string, json: boolean): ExitCode {
  const file = mockStateFile(workspace);
  if (!existsSync(file)) throw new KataError("no-mock", {});
  const mock = warnIfDamaged(ctx, () => readMock(workspace), "Removing it.");
  removeState(file);
  const work = mock === undefined ? "Your work" : `Your work on ${mock.task}`;
  ctx.stdout.write(
    json
      ? `${JSON.stringify({ schemaVersion: 1, state: "dropped", ...mock }, null, 2)}\n`
      : `Dropped the round. ${work} stays where it is.\n`,
  );
  return EXIT.ok;
}

function briefing(ctx: CliContext, { format, task, startedAt, plannedMinutes }: OpenMock): string {
  const title = createStyle(ctx.color).bold(`Mock ${format} round: ${task}`);
  if (format === "design") return `${title}\n\n`;
  const workspace = findWorkspace(ctx.cwd);
  const repair = format === "repair" ? readRepair(workspace, task) : undefined;
  const coding = [
    `Read:    kata show ${task}${format === "coding" ? ", then again with --rules" : ""}`,
    `Edit:    ${pathFrom(ctx.cwd, join(workspace, ATTEMPTS, task, `${nameOf(task)}.ts`))}`,
    `Test:    kata test ${task}`,
    `Grade:   kata watch ${task}\n`,
  ].join("\n");
  const repairing =
    repair === undefined
      ? "The repair is over.\n"
      : taskText(task, repairFile(workspace, task), repair, ctx).replace(/^Stop:.*\n/m, "");
  const clock = clockText(instantOf(startedAt) ?? ctx.now(), plannedMinutes, ctx.now());
  return `${title}, ${clock}\n\n${format === "repair" ? repairing : coding}Clock:   kata mock\nFinish:  kata mock --done\n`;
}

/** Keeps a candidate company at the terminal. @returns whether they ended the round */
async function hold(
  ctx: CliContext,
  { format, task, plannedMinutes, folder }: OpenMock,
): Promise<boolean> {
  if (format === "repair") return false;
  if (format === "design") {
    const { dir, log, report } = interviewFolder(join(findWorkspace(ctx.cwd), folder));
    await interview(
      ctx,
      isVacant(log) ? { system: task, minutes: plannedMinutes, out: dir } : { resume: dir },
    );
    return existsSync(report);
  }
  if (
    !(await confirms(
      ctx,
      "Enter watches your file and shows the clock; any other key returns to the shell.",
    ))
  )
    return false;
  const { run: watch } = await import("../watch/watch-command.ts");
  await watch(ctx, { slug: task });
  return await confirms(ctx, "Enter ends the round; any other key keeps the clock running.");
}

async function confirms(ctx: CliContext, question: string): Promise<boolean> {
  ctx.stdout.write(`\n${question} `);
  const key = await oneKey();
  ctx.stdout.write("\n");
  return key === "return" || key === "enter";
}
