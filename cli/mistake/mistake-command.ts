import { readFileSync, statSync } from "node:fs";
import { parse, resolve } from "node:path";
import {
  addMistake,
  createFile,
  findMistake,
  loadKata,
  readMistakes,
  readTags,
  rebaseMistakes,
  wholeModule,
  type Kata,
  EXIT,
  isSlug,
  KataError,
  plural,
  type ExitCode,
} from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { requireSolutions } from "../packs/require-solutions.ts";
import { untilInterrupted } from "../terminal/interrupt.ts";
import { LiveLine } from "../terminal/live-line.ts";
import { MARKS } from "../terminal/marks.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { shellWord } from "../terminal/shell-word.ts";
import { withoutControls } from "../terminal/style.ts";
import { wrap } from "../terminal/wrap.ts";
import { refuseOversized } from "../workspace/refuse-oversized.ts";
import { cannotWrite } from "../workspace/write-problem.ts";
import { mistakeJson, mistakeText } from "./mistake-text.ts";

interface Answer {
  readonly json: object;
  readonly text: string;
  readonly exit?: ExitCode;
}

/** An author's work on MISTAKES.md: list, show, add, write out as a module, rebase. */
export async function run(ctx: CliContext, args: ArgsOf<"mistake">): Promise<ExitCode> {
  const kata = loadKata(ctx, args.slug);
  requireSolutions(kata);
  const { json, text, exit = EXIT.ok } = await answer(ctx, kata, args);
  const document = { schemaVersion: 1, kata: kata.slug, ...json };
  ctx.stdout.write(`${args.json === true ? JSON.stringify(document, null, 2) : text}\n`);
  return exit;
}

async function answer(ctx: CliContext, kata: Kata, args: ArgsOf<"mistake">): Promise<Answer> {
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

function list(ctx: CliContext, kata: Kata): Answer {
  const mistakes = readMistakes(kata);
  const lines = mistakes.map(({ id, bug }) => `${id}: ${bug}`);
  const count = `${mistakes.length} ${plural(mistakes.length, "mistake")}`;
  const text = fit(ctx, [...lines, `${count}. See one: kata mistake ${kata.slug} <id>`]);
  return { json: { mistakes: mistakes.map(mistakeJson) }, text };
}

function show(ctx: CliContext, kata: Kata, id: string, lead: string): Answer {
  const mistake = findMistake(kata, id);
  const { file, line } = mistake.place;
  const text = `${mistakeText(mistake, ctx)}\n\n${lead} ${pathFrom(ctx.cwd, file)}:${line}`;
  return { json: { mistake: mistakeJson(mistake) }, text };
}

async function add(
  ctx: CliContext,
  kata: Kata,
  file: string,
  args: ArgsOf<"mistake">,
): Promise<Answer> {
  refuseOversized(file);
  const source = readFileSync(file, "utf8");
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

function writeOut(ctx: CliContext, kata: Kata, id: string, out: string): Answer {
  const file = resolve(ctx.cwd, out);
  const module = wholeModule(kata, id, file);
  try {
    if (!createFile(file, module)) throw badOption("--out", out, "it already exists");
  } catch (error) {
    throw cannotWrite(out, error);
  }
  const text = `Wrote ${out}\nGrade it: kata grade ${kata.slug} --file ${shellWord(out)}`;
  return { json: { id, file }, text };
}

async function rebase(ctx: CliContext, kata: Kata): Promise<Answer> {
  const { rewritten, left } = await withProgress(ctx, "Trying every edit…", (signal) =>
    rebaseMistakes(kata, signal),
  );
  const redo = `Edit those in MISTAKES.md, or run: kata mistake ${kata.slug} <file> --replace`;
  const text = fit(ctx, [
    ...rewritten.map(({ id, base }) => `${MARKS.good} ${id}: rewritten for ${base}`),
    ...left.map(({ id, why }) => `${MARKS.bad} ${id}: ${why}`),
    `${rewritten.length} rewritten, ${left.length} left to fix.`,
    ...(left.length > 0 ? [redo] : []),
  ]);
  return { json: { rewritten, left }, text, exit: left.length > 0 ? EXIT.failed : EXIT.ok };
}

function withProgress<T>(
  ctx: CliContext,
  what: string,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const line = new LiveLine(ctx);
  line.show(what);
  return untilInterrupted(work).finally(() => line.clear());
}

function fit({ columns }: CliContext, lines: readonly string[]): string {
  return lines.map((line) => wrap(withoutControls(line), columns, "", "    ")).join("\n");
}

function badOption(option: string, value: string, why: string): KataError {
  return new KataError("bad-option", { option, value, why, command: "mistake" });
}
