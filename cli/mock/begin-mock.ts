import { existsSync } from "node:fs";
import { join } from "node:path";
import { KataError, findKata, kataPaths, readIndex, readLevels } from "../../graders/index.ts";
import { findSystems } from "../../graders/worksheet/definition/find-systems.ts";
import { openSystem } from "../../graders/worksheet/definition/open-system.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { planDrills } from "../drill/plan-drills.ts";
import { requireProof } from "../packs/require-proof.ts";
import { hasWorksheet } from "../plan/plan-work.ts";
import { run as start } from "../practice/start-command.ts";
import { type Records, mocksOf, readRecords } from "../record/records.ts";
import { FORMATS, type Format } from "../record/rounds.ts";
import { beginRepair } from "../repair/begin-repair.ts";
import { writeState } from "../workspace/state-file.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { type Task, chooseKata, chooseSystem, difficultyFor } from "./choose-task.ts";
import { mockStateFile } from "./mock-state-file.ts";
import type { OpenMock } from "./open-mock.ts";

const LENGTHS = [45, 60, 90];
const DEFAULT_MINUTES: Readonly<Record<Format, number>> = {
  coding: 45,
  levels: 90,
  repair: 45,
  design: 45,
};
const DIFFICULTY = { beginner: 2, intermediate: 3, advanced: 4 } as const;

/** Chooses a task, writes its files and starts the clock. @throws KataError `bad-option`, `no-task`, `solution-locked` */
export async function beginMock(ctx: CliContext, args: ArgsOf<"mock">): Promise<OpenMock> {
  const format = oneOf("--format", args.format ?? "coding", FORMATS);
  const plannedMinutes = oneOf("--minutes", args.minutes ?? DEFAULT_MINUTES[format], LENGTHS);
  const workspace = findWorkspace(ctx.cwd);
  const task = args.task ?? (await chooseTask(ctx, format, plannedMinutes, readRecords(ctx)));
  if (format === "design") await openSystem(workspace, task);
  else await writeTask(ctx, format, task, plannedMinutes, args);
  const startedAt = ctx.now().toISOString();
  const name = `mocks/${startedAt.slice(0, 16).replace(/[-:]/g, "").replace("T", "-")}-${format}`;
  let folder = name;
  for (let number = 2; existsSync(join(workspace, folder)); number += 1)
    folder = `${name}-${number}`;
  const mock = { format, task, plannedMinutes, startedAt, folder };
  writeState(mockStateFile(workspace), mock);
  return mock;
}

async function chooseTask(
  ctx: CliContext,
  format: Format,
  minutes: number,
  records: Records,
): Promise<string> {
  const index = (await readIndex({ root: ctx.root })).filter(({ status }) => status !== "draft");
  const katas = index.map((entry): Task => ({
    ...entry,
    hasLevels: readLevels(kataPaths(ctx.root, entry.chapter, entry.slug)).length > 0,
  }));
  const drills = await planDrills(records, index, ctx.now());
  const candidate = {
    records,
    due: new Set(drills.filter(({ inDays }) => inDays <= 0).map(({ slug }) => slug)),
  };
  if (format !== "design") return chooseKata(format, minutes, katas, candidate);
  const workspace = findWorkspace(ctx.cwd);
  const designed = mocksOf(records).filter((mock) => mock.format === "design");
  const systems = await Promise.all(
    [...findSystems(workspace).keys()].map(async (slug) => ({
      slug,
      difficulty: DIFFICULTY[(await openSystem(workspace, slug)).level],
      rounds:
        designed.filter(({ kata }) => kata === slug).length + Number(hasWorksheet(workspace, slug)),
    })),
  );
  return chooseSystem(systems, difficultyFor(katas, candidate));
}

async function writeTask(
  ctx: CliContext,
  format: Format,
  slug: string,
  timed: number,
  { seed, giveUp }: ArgsOf<"mock">,
): Promise<void> {
  const kata = await findKata(ctx, slug);
  await requireProof(ctx, kata);
  if (format === "repair") {
    await beginRepair(ctx, slug, { seed, giveUp });
    return;
  }
  if (format === "levels" && readLevels(kata.paths).length === 0) {
    throw new KataError("no-task", {
      format,
      why: `${slug} has no levels`,
      next: "Leave out --task, or use --format coding.",
    });
  }
  // Of what `kata start` says, only where earlier work went is news here.
  const write = (text: string): unknown => text.startsWith("Your work") && ctx.stderr.write(text);
  await start(
    { ...ctx, stdout: { write } },
    { slug, again: true, timed, ...(format === "coding" && { allLevels: true }) },
  );
}

function oneOf<T extends string | number>(
  option: string,
  value: string | number,
  valid: readonly T[],
): T {
  const found = valid.find((it) => String(it) === String(value));
  if (found !== undefined) return found;
  throw new KataError("bad-option", {
    option,
    value: `"${value}"`,
    why: `it must be one of ${valid.join(", ")}`,
    command: "mock",
  });
}
