import { statSync } from "node:fs";
import { parse, resolve } from "node:path";
import {
  cannotWrite,
  createFile,
  pathFrom,
  readTextFile,
  shellWord,
} from "../../../../graders/files/index.ts";
import {
  addMistake,
  findMistake,
  loadKata,
  mistakeAsModule,
  readMistakes,
  readTags,
  rebaseMistakes,
  refuseOversized,
  requireSolutions,
} from "../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  isSlug,
  type Kata,
  KataError,
  plural,
  withoutControls,
} from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { requireEditable } from "../../../workspace/packs/may-edit.ts";
import { withPackAround } from "../../dialogues/packs/pack-around.ts";
import { withProgress } from "../../dialogues/with-progress.ts";
import { mistakeJson, mistakeText } from "../../../ui/grade/mistake-text.ts";
import { MARKS } from "../../../ui/text/marks.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import type { ArgsOf } from "../args-of.ts";
import type { MISTAKE } from "./usage.ts";

interface Outcome {
  readonly json: object;
  readonly text: string;
  readonly exit?: ExitCode;
}

/** Lists, shows, adds, exports or rebases the mistakes in MISTAKES.md. */
export async function run(outer: CliContext, args: ArgsOf<typeof MISTAKE>): Promise<ExitCode> {
  const ctx = withPackAround(outer);
  const kata = loadKata(ctx, args.slug);
  requireSolutions(kata);
  const { json, text, exit = EXIT.ok } = await dispatch(ctx, kata, args);
  const document = { schemaVersion: 1, kata: kata.slug, ...json };
  ctx.stdout.write(`${args.json === true ? JSON.stringify(document, null, 2) : text}\n`);
  return exit;
}

async function dispatch(
  ctx: CliContext,
  kata: Kata,
  args: ArgsOf<typeof MISTAKE>,
): Promise<Outcome> {
  const { fileOrId: target, out } = args;
  if (args.rebase === true) {
    const extra = target ?? out;
    if (extra !== undefined)
      throw badOption("--rebase", extra, "it works on all mistakes of a kata");
    return await rebase(ctx, kata);
  }
  if (target === undefined) {
    if (out !== undefined) throw badOption("--out", out, "name the mistake to write");
    return list(ctx, kata);
  }
  if (out !== undefined) return writeOut(ctx, kata, target, out);
  const file = resolve(ctx.cwd, target);
  const isFile = statSync(file, { throwIfNoEntry: false })?.isFile() === true;
  return isFile ? await add(ctx, kata, file, args) : show(ctx, kata, target, "Defined in");
}

function list(ctx: CliContext, kata: Kata): Outcome {
  const mistakes = readMistakes(kata);
  const lines = mistakes.map(({ id, bug }) => `${id}: ${bug}`);
  const count = `${mistakes.length} ${plural(mistakes.length, "mistake")}`;
  const text = wrapLines(ctx, [
    ...lines,
    `${count}. See one: kata author mistake ${kata.slug} <id>`,
  ]);
  return { json: { mistakes: mistakes.map(mistakeJson) }, text };
}

function show(ctx: CliContext, kata: Kata, id: string, prefix: string): Outcome {
  const mistake = findMistake(kata, id);
  const { file, line } = mistake.place;
  const text = `${mistakeText(mistake, ctx)}\n\n${prefix} ${pathFrom(ctx.cwd, file)}:${line}`;
  return { json: { mistake: mistakeJson(mistake) }, text };
}

async function add(
  ctx: CliContext,
  kata: Kata,
  file: string,
  args: ArgsOf<typeof MISTAKE>,
): Promise<Outcome> {
  refuseOversized(file);
  requireEditable(ctx, kata.root);
  const source = readTextFile(file);
  const { id = parse(file).name, bug = readTags(source).bug ?? "", replace = false } = args;
  if (!isSlug(id)) throw badOption("--id", id, "an id is kebab-case, like evicts-newest");
  if (!/^(?!#|```)\S/.test(bug.trim())) {
    const next = 'Add it: --bug "Evicts one entry too early."';
    throw new KataError("mistake-refused", {
      id,
      why: "it needs a sentence on what is wrong",
      next,
    });
  }
  const sentence = bug.trim().replace(/(?<![.!?])$/, ".");
  await withProgress(ctx, `Finding what catches ${id}…`, (signal) =>
    addMistake(kata, { id, bug: sentence, source, replace }, signal),
  );
  return show(ctx, kata, id, "Wrote");
}

function writeOut(ctx: CliContext, kata: Kata, id: string, out: string): Outcome {
  const file = resolve(ctx.cwd, out);
  const module = mistakeAsModule(kata, id, file);
  try {
    if (!createFile(file, module)) throw badOption("--out", out, "it already exists");
  } catch (error) {
    throw cannotWrite(out, error);
  }
  const text = `Wrote ${out}\nGrade it: kata grade ${kata.slug} --file ${shellWord(out)}`;
  return { json: { id, file }, text };
}

async function rebase(ctx: CliContext, kata: Kata): Promise<Outcome> {
  requireEditable(ctx, kata.root);
  const { rewritten, left } = await withProgress(ctx, "Trying every edit…", (signal) =>
    rebaseMistakes(kata, signal),
  );
  const redo = [
    "Edit those in MISTAKES.md, or replace them:",
    `kata author mistake ${kata.slug} <file> --replace`,
  ];
  const text = wrapLines(ctx, [
    ...rewritten.map(({ id, base }) => `${MARKS.good} ${id}: rewritten for ${base}`),
    ...left.map(({ id, why }) => `${MARKS.bad} ${id}: ${why}`),
    `${rewritten.length} rewritten, ${left.length} left to fix.`,
    ...(left.length > 0 ? redo : []),
  ]);
  return { json: { rewritten, left }, text, exit: left.length > 0 ? EXIT.failed : EXIT.ok };
}

function wrapLines({ columns }: CliContext, lines: readonly string[]): string {
  return lines.map((line) => wrap(withoutControls(line), columns, "", "    ")).join("\n");
}

function badOption(option: string, value: string, why: string): KataError {
  return new KataError("bad-option", { option, value, why, command: "author mistake" });
}
