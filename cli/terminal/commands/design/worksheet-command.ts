import { readFileSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { renderMarkdown, renderReadable } from "../../../../graders/worksheets/index.ts";
import {
  type Audience,
  createVariant,
  isPristine,
  isReplaceablePage,
  type MarkdownRequest,
  MAX_WORKSHEET_BYTES,
  NOTATION_FILE,
  openSystem,
  plausibilityWarnings,
  readOverrides,
  findSystem,
  hasWalkThrough,
} from "../../../../graders/designs/index.ts";
import {
  isFile,
  isInside,
  requireFile,
  cannotWrite,
  pathFrom,
  replaceChosenFile,
  shellWord,
} from "../../../../graders/files/index.ts";
import { kataRows } from "../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, KataError, requireOneOf } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import { recordAnswerSeen, recordBlankSheet } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { keepNotationBeside, notationFileText } from "../../../workspace/designs/notation-file.ts";
import { matchesChecksum, withChecksum } from "../../../workspace/designs/text-checksum.ts";
import { printLong } from "../../io/pager.ts";
import type { ArgsOf } from "../args-of.ts";
import { confirmAnswer } from "./confirm-answer.ts";
import { locateSheet, isOwnSheet } from "./locate-sheet.ts";
import type { WORKSHEET } from "./usage.ts";

const FORMATS = ["md", "html"] as const;
type Format = (typeof FORMATS)[number];
const READERS = ["candidate", "interviewer", "answers", "reviewer", "notation"] as const;
type Reader = Audience | "interviewer";

/**
 * Writes a worksheet, but never overwrites one that has been edited.
 * @throws KataError `unknown-system`, `bad-option`, `unknown-assumption`, `worksheet-exists`,
 * `cannot-write`.
 */
export async function run(
  ctx: CliContext,
  args: ArgsOf<typeof WORKSHEET> & { readonly problem: string },
): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const audience = requireOneOf("worksheet", "--for", args.for ?? "candidate", READERS);
  const stray = (["level", "minutes", "seed"] as const).find((name) => args[name] !== undefined);
  if (stray !== undefined && audience !== "interviewer")
    throw new KataError("bad-option", {
      option: "--for",
      value: `"${audience}"`,
      why: `--${stray} is only for an interviewer`,
      command: "worksheet",
    });
  if (audience === "reviewer") return await writeForReviewer(ctx, workspace, args);
  const format = requireOneOf("worksheet", "--format", args.format ?? "md", FORMATS);
  const system = await openSystem(workspace, args.problem);
  if (audience === "notation") return writeNotation(ctx, system.slug, args.out);
  const overrides = readOverrides(system, { ...args, cwd: ctx.cwd });
  for (const warning of plausibilityWarnings(system, overrides)) ctx.stderr.write(`${warning}\n`);
  if (audience === "answers" && !(await confirmAnswer(ctx, system))) return EXIT.ok;
  const request: Omit<MarkdownRequest, "audience"> = {
    variant: createVariant(system, overrides),
    prefix: args.binary === true ? "binary" : system.conventions.prefix,
    hints: args.hints === true,
    katas: await kataRows(ctx, system),
  };
  const text =
    audience === "interviewer"
      ? await (
          await import("./interviewer-script.ts")
        ).interviewerScript(ctx, format, request, args)
      : await renderAs(format, { ...request, audience });
  if (audience !== "candidate") recordAnswerSeen(ctx, workspace, system.slug);
  if (args.out === "-") {
    await printLong(ctx, text);
    return EXIT.ok;
  }
  const file =
    args.out === undefined
      ? join(workspace, "worksheets", fileName(system.slug, audience, format))
      : resolve(ctx.cwd, args.out);
  const isScript = audience === "interviewer" && format === "md";
  writeWorksheet(ctx, file, isScript ? withChecksum(text) : text, system.slug, (existing) =>
    audience === "interviewer"
      ? isReplaceablePage(existing) || matchesChecksum(existing)
      : [renderMarkdown, renderReadable].some((render) =>
          isPristine(existing, { ...request, audience }, render),
        ),
  );
  if (audience === "candidate" && isOwnSheet(workspace, system.slug, file))
    recordBlankSheet(ctx, workspace, system.slug);
  const notation = format === "md" ? notationLines(ctx, file, text, system.slug) : [];
  ctx.stdout.write(nextSteps(ctx, file, system.slug, audience, format, notation));
  return EXIT.ok;
}

/** Prints or writes the notation guide, for a worksheet that does not have the linked guide next to it. */
function writeNotation(ctx: CliContext, slug: string, out: string = "-"): ExitCode {
  const text = notationFileText();
  if (out === "-") {
    ctx.stdout.write(text);
    return EXIT.ok;
  }
  const file = resolve(ctx.cwd, out);
  writeWorksheet(ctx, file, text, slug, matchesChecksum);
  ctx.stdout.write(`Wrote ${pathFrom(ctx.cwd, file)}\n`);
  return EXIT.ok;
}

/** Writes the notation guide next to a worksheet, and returns the lines that say where to read it. */
function notationLines(ctx: CliContext, file: string, sheet: string, slug: string): string[] {
  // If the worksheet went to a pipe or a device, there is no folder to put the guide in.
  if (!isFile(file)) return [];
  const shown = pathFrom(ctx.cwd, join(dirname(file), NOTATION_FILE));
  try {
    const state = keepNotationBeside(sheet, dirname(file));
    if (state === "unneeded") return [];
    return state === "kept"
      ? [`How to:  ${shown}`]
      : [`How to:  kata worksheet ${slug} --for notation (${shown} is yours, and was not changed)`];
  } catch (error) {
    throw cannotWrite(shown, error);
  }
}

/** Prints the review request, so that it can be pasted, or writes it to `--out`. */
async function writeForReviewer(
  ctx: CliContext,
  workspace: string,
  { problem: system, out = "-" }: { readonly problem: string; readonly out?: string },
): Promise<ExitCode> {
  const { reviewerText } = await import("./reviewer-text.ts");
  const sheet = locateSheet(ctx.cwd, workspace, system);
  const text = await reviewerText(ctx, workspace, sheet, pathFrom(ctx.cwd, sheet));
  if (out === "-") {
    ctx.stdout.write(text);
    return EXIT.ok;
  }
  const file = resolve(ctx.cwd, out);
  const [title = ""] = text.split("\n", 1);
  try {
    if (
      statSync(file, { throwIfNoEntry: false })?.isFile() === true &&
      !readFileSync(file, "utf8").startsWith(title)
    )
      throw new KataError("bad-option", {
        option: "--out",
        value: `"${out}"`,
        why: "it would overwrite another file",
        command: "worksheet",
      });
    replaceChosenFile(file, text);
  } catch (error) {
    throw cannotWrite(pathFrom(ctx.cwd, file), error);
  }
  ctx.stdout.write(
    `Wrote ${pathFrom(ctx.cwd, file)}. Hand it to a friend, or paste it into an assistant.\n`,
  );
  return EXIT.ok;
}

async function renderAs(format: Format, request: MarkdownRequest): Promise<string> {
  const markdown = renderReadable(request);
  if (format === "md") return markdown;
  const { renderPage } = await import("./page/render-page.ts");
  return renderPage(markdown, request);
}

function fileName(slug: string, audience: Reader, format: Format): string {
  return audience === "candidate" ? `${slug}.${format}` : `${slug}.${audience}.${format}`;
}

/** @param isUntouched whether an existing file has none of the user's work */
function writeWorksheet(
  ctx: CliContext,
  file: string,
  text: string,
  slug: string,
  isUntouched: (existing: string) => boolean,
): void {
  const shown = pathFrom(ctx.cwd, file);
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    // Rejects a named pipe only inside worksheets/. Anywhere else, the user chose the pipe and will read from it.
    if (stats?.isFIFO() && isInside(resolve(findWorkspace(ctx.cwd), "worksheets"), file))
      requireFile(file);
    if (stats?.isFile() === true && stats.size > 0) {
      const mayBeOurs = stats.size <= MAX_WORKSHEET_BYTES + Buffer.byteLength(text);
      const existing = mayBeOurs ? readFileSync(file, "utf8") : undefined;
      if (existing === text) return;
      if (existing === undefined || !isUntouched(existing))
        throw new KataError("worksheet-exists", { file: shown, slug });
    }
    replaceChosenFile(file, text);
  } catch (error) {
    throw cannotWrite(shown, error);
  }
}

function nextSteps(
  ctx: CliContext,
  file: string,
  slug: string,
  audience: Reader,
  format: Format,
  notation: readonly string[],
): string {
  const shown = pathFrom(ctx.cwd, file);
  const lines = [`Wrote ${shown}`, ""];
  if (audience === "candidate" && format === "md") {
    lines.push(
      `Fill in: ${shown}`,
      ...notation,
      `Grade:   kata worksheet grade ${shellWord(shown)}`,
    );
  } else if (audience === "candidate") {
    lines.push(
      "Fill in: open it in a browser; Save gives you the Markdown",
      "Grade:   on the page, or: kata worksheet grade <what you saved>",
    );
  } else if (audience === "interviewer" && format === "md") {
    lines.push("As a page with a clock: add --format html");
  }
  if (hasWalkThrough(findSystem(findWorkspace(ctx.cwd), slug)))
    lines.push(`Learn:   kata worksheet walk-through ${slug}`);
  if (audience !== "answers") lines.push(`Answers: kata worksheet ${slug} --for answers`);
  return `${lines.join("\n").trimEnd()}\n`;
}
