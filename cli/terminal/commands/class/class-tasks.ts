import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { type ClassDesign, classDesign } from "../../../../graders/class/index.ts";
import {
  openSystem,
  plainSlug,
  readOverrides,
  readRulings,
  type Ruling,
  type System,
  systemSources,
  systemsInUse,
} from "../../../../graders/designs/index.ts";
import { loadKata, readIndex } from "../../../../graders/katas/index.ts";
import { type Kata, KataError, withoutPack } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { chooseKatas } from "../../dialogues/choose-katas.ts";

/** What a class is graded on. */
export interface ClassTasks {
  readonly katas: readonly Kata[];
  readonly designs: readonly ClassDesign[];
}

interface TaskArgs {
  readonly katas?: string | undefined;
  readonly designs?: string | undefined;
  readonly set?: readonly string[] | undefined;
  readonly rulings?: string | undefined;
}

type Refuse = (option: string, value: string, why: string) => never;

/**
 * Loads the exercises named by `--katas` and `--designs`. A pack's name expands to its katas, except drafts, or to
 * its design problems.
 */
export async function classTasks(
  ctx: CliContext,
  args: TaskArgs,
  command: string,
): Promise<ClassTasks> {
  const refuse: Refuse = (option, value, why) => {
    throw new KataError("bad-option", { option, value: `"${value}"`, why, command });
  };
  const katas = await classKatas(ctx, namesIn(args.katas), refuse);
  const designs = await classDesigns(ctx, args, refuse);
  if (katas.length + designs.length === 0) {
    const operand = command === "class setup" ? "gradescope" : "submissions/";
    const example = `${operand} --katas lru-cache,bloom-filter --designs twitter`;
    throw new KataError("missing-argument", { command, what: "--katas or --designs", example });
  }
  const twin = designs.find(({ slug }) => katas.some((kata) => kata.slug === slug));
  if (twin !== undefined)
    refuse(
      "--katas",
      twin.slug,
      "a design problem has this name in the results; grade the two separately",
    );
  if (designs.length === 0)
    for (const pack of namesIn(args.katas).filter((name) => designsOfPack(ctx, name).length > 0))
      ctx.stderr.write(
        `The pack ${pack} has design problems too. To grade them, add --designs ${pack}\n`,
      );
  return { katas, designs };
}

function namesIn(list = ""): string[] {
  return list.split(/[\s,]+/).filter((slug) => slug !== "");
}

async function classKatas(
  ctx: CliContext,
  named: readonly string[],
  refuse: Refuse,
): Promise<Kata[]> {
  if (named.length === 0) return [];
  const index = await readIndex(ctx);
  const systems = systemsInUse(findWorkspace(ctx.cwd));
  for (const name of named) {
    if (index.some(({ slug, pack }) => slug === name || pack?.namespace === name)) continue;
    const pack = systems.get(withoutPack(name))?.pack;
    if (systems.has(name) || (pack !== undefined && name === `${pack}/${withoutPack(name)}`))
      refuse("--katas", name, `it is a design problem; use --designs ${name}`);
  }
  const slugs = await chooseKatas(ctx, { slugs: named });
  const katas = slugs
    .map((slug) => loadKata(ctx, slug))
    .filter(({ slug, manifest }) => manifest.status === "stable" || named.includes(slug));
  const ofDesigns = named.find((name) => designsOfPack(ctx, name).length > 0);
  if (katas.length === 0 && ofDesigns !== undefined)
    refuse("--katas", ofDesigns, `that pack has only design problems; use --designs ${ofDesigns}`);
  return katas;
}

async function classDesigns(
  ctx: CliContext,
  args: TaskArgs,
  refuse: Refuse,
): Promise<ClassDesign[]> {
  const workspace = findWorkspace(ctx.cwd);
  const sources = systemsInUse(workspace);
  const slugs = new Set<string>();
  for (const name of namesIn(args.designs)) {
    const ofPack = designsOfPack(ctx, name);
    for (const each of ofPack.length > 0 ? ofPack : [name]) slugs.add(plainSlug(workspace, each));
    if (ofPack.length > 0 || sources.has(plainSlug(workspace, name))) continue;
    if (ctx.packs.some(({ namespace }) => namespace === name))
      refuse("--designs", name, "that pack has no design problems");
    if ((await readIndex(ctx)).some(({ slug }) => slug === name))
      refuse("--designs", name, `it is a kata; use --katas ${name}`);
  }
  const systems = await Promise.all([...slugs].map((slug) => openSystem(workspace, slug)));
  const { set = [] } = args;
  for (const pair of set.filter((it) => !systems.some((system) => hasAssumption(system, it)))) {
    if (systems.length === 1) readOverrides(systems[0] as System, { cwd: ctx.cwd, set: [pair] });
    refuse("--set", pair, "no design problem in --designs has such an assumption");
  }
  if (args.rulings !== undefined && systems.length === 0)
    refuse("--rulings", args.rulings, "overrides are about worksheets; add --designs");
  const rulings = args.rulings === undefined ? [] : teachersRulings(ctx, args.rulings, refuse);
  return systems.flatMap((system) => {
    const source = sources.get(system.slug);
    const own = set.filter((pair) => hasAssumption(system, pair));
    const overrides = readOverrides(system, { cwd: ctx.cwd, set: own });
    return source === undefined ? [] : classDesign(source, system, overrides, rulings);
  });
}

function designsOfPack(ctx: CliContext, namespace: string): string[] {
  return systemSources(findWorkspace(ctx.cwd))
    .filter(({ pack }) => pack === namespace)
    .map(({ slug }) => `${namespace}/${slug}`);
}

function hasAssumption({ assumptions }: System, pair: string): boolean {
  return Object.hasOwn(assumptions, pair.replace(/=.*/s, "").trim());
}

function teachersRulings({ cwd }: CliContext, name: string, refuse: Refuse): Ruling[] {
  const file = resolve(cwd, name);
  const why =
    "there is no such file; kata worksheet grade <worksheet> --accept … --rulings creates it";
  return existsSync(file) ? readRulings(file) : refuse("--rulings", name, why);
}
