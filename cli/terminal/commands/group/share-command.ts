import { userInfo } from "node:os";
import { dirname } from "node:path";
import { pathFrom, shellWord, warnIfDamaged } from "../../../../graders/files/index.ts";
import {
  EXIT,
  type ExitCode,
  KataError,
  plural,
  withoutPack,
} from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import {
  changeGroupSettings,
  type Collected,
  collectShare,
  isEmptyWork,
  lastSharedName,
  previousShare,
  removeOtherNames,
  writeShare,
  readGroupSettings,
  type WrittenShare,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import { keptLines, unsharedLines, withdrawnLines } from "./share-changes.ts";
import type { SHARE } from "./usage.ts";

type Args = ArgsOf<typeof SHARE>;
type Work = Collected["work"];

/** Writes a share file for a group to compare: each kata's best grade, the mock interviews and the chosen designs. */
export async function run(ctx: CliContext, args: Args): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const chosen = await collectChosen(ctx, args);
  const as =
    args.as ?? warnIfDamaged(ctx, () => lastSharedName(workspace)) ?? (await askForName(ctx));
  if (as === undefined) return EXIT.inconclusive;
  const previous = previousShare(ctx, as, args.to);
  const { work, drawn, omissions } =
    previous === undefined || args.withdraw ? chosen : await collectChosen(ctx, args, previous);
  const written = writeShare(ctx, work, { ...args, as });
  for (const omission of omissions) ctx.stderr.write(`${omission}\n`);
  const shown = pathFrom(ctx.cwd, written.file);
  const lines = [
    `Wrote ${shown}: ${contentsText(work)}.`,
    ...(args.withdraw
      ? withdrawnLines(previous, work)
      : [...keptLines(chosen.work, work), ...unsharedLines(work, drawn, args)]),
  ];
  if (args.to === undefined) {
    lines.push(
      "Send that file to the others. They can drop it on the app's Group page.",
      `Compare: kata group compare ${shellWord(shown)} <their files>`,
    );
  } else {
    warnIfDamaged(ctx, () => rememberFolder(workspace, written));
    if (written.isNewFolder)
      lines.push(`${args.to} is a new folder. If your group has a folder already, check the path.`);
    for (const name of removeOtherNames(workspace, written.file))
      lines.push(`It replaces what you shared there as ${name}.`);
    lines.push(`Compare: kata group compare ${shellWord(args.to)}`);
  }
  ctx.stdout.write(`${lines.join("\n")}\n`);
  return EXIT.ok;
}

/** Saves the folder as the group's. A newly created folder may be a typo, so it does not replace a saved one. */
function rememberFolder(workspace: string, { file, isNewFolder }: WrittenShare): void {
  if (!isNewFolder || readGroupSettings(workspace).folder === undefined)
    changeGroupSettings(workspace, { folder: dirname(file) });
}

/** @throws KataError `nothing-to-share`, or `bad-option` for a design problem that the user has not drawn */
async function collectChosen(
  ctx: CliContext,
  { withDesigns, withSource, withdraw }: Args,
  kept?: Work,
): Promise<Collected> {
  const named =
    typeof withDesigns === "string"
      ? withDesigns
          .split(/[\s,]+/)
          .filter(Boolean)
          .map(withoutPack)
      : [];
  const collected = await collectShare(ctx, {
    withSource: withSource === true,
    kept,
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
  if (isEmptyWork(work) && drawn.length === 0 && !withdraw)
    throw new KataError("nothing-to-share", {});
  return collected;
}

function contentsText({ grades, mocks = [], designs = [] }: Work): string {
  const counted = ({ length }: readonly unknown[], noun: string): string[] =>
    length === 0 ? [] : [`${length} ${plural(length, noun)}`];
  return [
    `${grades.length} ${plural(grades.length, "grade")}`,
    ...counted(mocks, "mock"),
    ...counted(designs, "design"),
    grades.some(({ source }) => source !== undefined) ? "with source" : "no source",
  ].join(", ");
}

/** Asks for a name, or uses the login name without a terminal. Returns undefined if the user cancels. */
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
