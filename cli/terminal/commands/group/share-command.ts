import { userInfo } from "node:os";
import { dirname } from "node:path";
import { pathFrom, shellWord, warnIfDamaged } from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode, KataError, plural } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import {
  changeGroupSettings,
  type Collected,
  collectShare,
  isEmptyWork,
  lastSharedName,
  removeOtherNames,
  writeShare,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import type { SHARE } from "./usage.ts";

type Args = ArgsOf<typeof SHARE>;

/** Writes the best grade of each kata, the rounds and the chosen designs, for a group to compare. */
export async function run(ctx: CliContext, args: Args): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const { work, drawn, omissions } = await collectChosen(ctx, args);
  const as =
    args.as ?? warnIfDamaged(ctx, () => lastSharedName(workspace)) ?? (await askForName(ctx));
  if (as === undefined) return EXIT.inconclusive;
  const file = writeShare(ctx, work, { ...args, as });
  for (const omission of omissions) ctx.stderr.write(`${omission}\n`);
  const shown = pathFrom(ctx.cwd, file);
  const source = args.withSource ? "with their sources" : "no source";
  const lines = [`Wrote ${shown}: ${contentsText(work, source)}.`];
  if (args.withDesigns === undefined && drawn.length > 0)
    lines.push(
      `Your designs are not in it (${drawn.join(", ")}). To share them, add --with-designs.`,
    );
  if (args.to === undefined) {
    lines.push(
      "Send that file to the others. They can drop it on the app's Group page.",
      `Compare: kata group compare ${shellWord(shown)} <their files>`,
    );
  } else {
    const folder = dirname(file);
    warnIfDamaged(ctx, () => changeGroupSettings(workspace, { folder }));
    lines.push(
      ...removeOtherNames(workspace, file).map(
        (it) => `It replaces what you shared there as ${it}.`,
      ),
      `Compare: kata group compare ${shellWord(args.to)}`,
    );
  }
  ctx.stdout.write(`${lines.join("\n")}\n`);
  return EXIT.ok;
}

/** @throws KataError `nothing-to-share`, or `bad-option` for a system that the user has not drawn */
async function collectChosen(
  ctx: CliContext,
  { withDesigns, withSource }: Args,
): Promise<Collected> {
  const named = typeof withDesigns === "string" ? withDesigns.split(/[\s,]+/).filter(Boolean) : [];
  const collected = await collectShare(ctx, {
    withSource: withSource === true,
    isChosen: (system) => withDesigns === true || named.includes(system),
  });
  const { work, drawn } = collected;
  const undrawn = named.find((system) => !drawn.includes(system));
  if (undrawn !== undefined) {
    throw new KataError("bad-option", {
      option: "--with-designs",
      value: undrawn,
      why: `you have not drawn it in worksheets/; drawn so far: ${drawn.join(", ") || "nothing"}`,
      command: "group share",
    });
  }
  if (isEmptyWork(work) && drawn.length === 0) throw new KataError("nothing-to-share", {});
  return collected;
}

function contentsText(
  { grades, mocks = [], designs = [] }: Collected["work"],
  source: string,
): string {
  const counted = (items: readonly unknown[], noun: string): string =>
    `${items.length} ${plural(items.length, noun)}`;
  const results = [
    counted(grades, "grade"),
    ...(mocks.length === 0 ? [] : [counted(mocks, "mock")]),
  ].join(" and ");
  return [results, source, ...(designs.length === 0 ? [] : [counted(designs, "design")])].join(
    ", ",
  );
}

/** Undefined when the user cancels. */
async function askForName(ctx: CliContext): Promise<string | undefined> {
  if (!ctx.isTty || !process.stdin.isTTY) {
    const { username } = userInfo();
    ctx.stderr.write(
      `Sharing under your login name, ${username}. Choose another with --as <name>.\n`,
    );
    return username;
  }
  const { text } = await import("@clack/prompts");
  const answer = await text({ message: "Which name should the others see? A pseudonym is fine." });
  return typeof answer === "string" ? answer : undefined;
}
