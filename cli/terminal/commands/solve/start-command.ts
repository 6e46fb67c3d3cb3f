import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { pathFrom } from "../../../../graders/files/index.ts";
import { findKata } from "../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, KataError } from "../../../../graders/model/index.ts";
import {
  attemptFile,
  attemptsFolder,
  findWorkspace,
  writeVsCodeSettings,
} from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { firstStepsText, writtenLines } from "../../../ui/start-text.ts";
import { startKata } from "../../../workspace/katas/start-kata.ts";
import { terminalFace } from "../../dialogues/terminal-face.ts";
import type { ArgsOf } from "../args-of.ts";
import type { START } from "./usage.ts";

/** Writes a stub to fill in. It never overwrites the user's work. */
export async function run(
  ctx: CliContext,
  { slug, again, timed, vscode, allLevels, ...args }: ArgsOf<typeof START>,
): Promise<ExitCode> {
  const kata = await findKata(ctx, slug);
  const dir = resolveDir(ctx, args.dir);
  const parent = attemptsFolder(ctx, dir);
  const file = attemptFile(parent, slug);
  const lines =
    vscode === true && again !== true && existsSync(file)
      ? [`Kept your ${pathFrom(ctx.cwd, file)}`]
      : writtenLines(
          await startKata(ctx, terminalFace(ctx), slug, {
            dir,
            again,
            timedMinutes: timed,
            allLevels,
          }),
          ctx,
        );
  ctx.stdout.write(`${lines.join("\n")}\n\n`);
  if (vscode === true) {
    const settings = writeVsCodeSettings(findWorkspace(parent)).map(
      ({ file, isNew }) => `${isNew ? "Wrote" : "Kept your"} ${pathFrom(ctx.cwd, file)}\n`,
    );
    ctx.stdout.write(`${settings.join("")}\n`);
  }
  ctx.stdout.write(firstStepsText({ kata, file }, ctx, dir !== undefined));
  return EXIT.ok;
}

function resolveDir(ctx: CliContext, dir: string | undefined): string | undefined {
  if (dir?.trim() !== "") return dir && resolve(ctx.cwd, dir);
  const why = "name a folder";
  throw new KataError("bad-option", { option: "--dir", value: `"${dir}"`, why, command: "start" });
}
