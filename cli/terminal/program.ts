import { existsSync } from "node:fs";
import { join } from "node:path";
import { Command, Help, Option } from "commander";
import { plainSlug } from "../../graders/designs/index.ts";
import { packageVersion } from "../../graders/katas/index.ts";
import { EXIT, type ExitCode, isSlug, KataError } from "../../graders/model/index.ts";
import { ATTEMPTS, findWorkspace, resolvePacks } from "../../graders/records/index.ts";
import type { CommandEntry } from "./commands/command-entry.ts";
import { COMMANDS } from "./commands/table.ts";
import { type CommandOption, GLOBAL_OPTIONS } from "./commands/usage.ts";
import type { CliContext } from "../context.ts";
import { usePlain } from "../ui/text/marks.ts";
import { withPackHints } from "./io/pack-hints.ts";
import type { Call } from "./paths/call.ts";

/** The arguments that name a kata or a design problem without being called `slug` or `problem`. */
const PATH_ARGUMENTS: Readonly<Record<string, string>> = {
  open: "name",
  mock: "task",
  "worksheet grade": "file",
  "worksheet incident": "file",
};
/** The lists and options that name katas. */
const KATA_LISTS = ["slugs", "katas", "kata", "code"];
/** The commands that suggest search hits for an unknown name. */
const SEARCHES_UNKNOWN_NAMES = new Set(["show", "start", "worksheet"]);
const HELP_WORDS = new Set(["help", "--help", "-h"]);

/** Runs one command line. @throws CommanderError on a usage error, and whatever the command throws. */
export async function runProgram(ctx: CliContext, argv: readonly string[]): Promise<ExitCode> {
  if (argv.every((word) => word === "--plain")) {
    if (argv.length > 0) usePlain();
    const { welcome } = await import("./commands/progress/welcome.ts");
    return await welcome({ ...ctx, packs: resolvePacks(ctx, []) });
  }
  let exit: ExitCode = EXIT.ok;
  // Declaring only the command that is called saves start-up time.
  const called = COMMANDS.filter(({ name }) => name === argv[0]);
  const program = createProgram(ctx);
  if (called.length === 0 && argv.some((word) => HELP_WORDS.has(word))) {
    const { helpAdvice } = await import("./commands/progress/welcome.ts");
    program.addHelpText("after", await helpAdvice({ ...ctx, packs: resolvePacks(ctx, []) }));
  }
  for (const entry of called.length > 0 ? called : COMMANDS)
    addCommand(program, entry, ctx, argv, (code) => (exit = code));
  await program.parseAsync(argv, { from: "user" });
  return exit;
}

function createProgram(ctx: CliContext): Command {
  const program = new Command("kata")
    .usage("<command> [options]")
    .description("Grades your answers to system-design exercises, on your own machine.")
    .version(packageVersion(), "-V, --version", "print the version")
    .on("option:plain", usePlain)
    .helpOption("-h, --help", "print this help")
    .helpCommand(true)
    .exitOverride()
    .configureOutput({
      writeOut: (text) => ctx.stdout.write(text),
      writeErr: (text) => ctx.stderr.write(text),
      getOutHelpWidth: () => ctx.columns,
      getErrHelpWidth: () => ctx.columns,
      getOutHasColors: () => ctx.color,
      getErrHasColors: () => ctx.color,
    })
    .configureHelp({
      minWidthToWrap: 20,
      visibleCommands: (command) =>
        new Help().visibleCommands(command).filter((it) => it.name() !== "help"),
      // Hides `--help` from the main help, which has to fit one screen and whose reader has already found it.
      visibleOptions: (command) =>
        new Help()
          .visibleOptions(command)
          .filter((it) => command.parent !== null || it.long !== "--help"),
      subcommandTerm: (command) => {
        const [first] = command.registeredArguments;
        if (first === undefined) return command.name();
        return `${command.name()} ${first.required ? `<${first.name()}>` : `[${first.name()}]`}`;
      },
    })
    .showHelpAfterError("See the commands: kata --help")
    .addHelpText("after", "\nA slug is the short name of a kata, as kata list shows it.");
  for (const option of GLOBAL_OPTIONS) program.addOption(createOption(option));
  return program;
}

function addCommand(
  parent: Command,
  entry: CommandEntry,
  ctx: CliContext,
  argv: readonly string[],
  done: (exit: ExitCode) => void,
): void {
  const { name, positional, summary, heading, options, load, subcommands = [] } = entry;
  const isTopLevel = parent.parent === null;
  const path = isTopLevel ? name : `${parent.name()} ${name}`;
  const command = parent
    .command(positional === undefined ? name : `${name} ${positional}`, {
      hidden: isTopLevel && heading === undefined,
    })
    .description(`${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`)
    .summary(summary)
    .showHelpAfterError(`See the options: kata ${path} --help`)
    .addHelpText("after", () => helpFooter(entry, ctx));
  if (heading !== undefined) command.helpGroup(heading);
  for (const subcommand of subcommands) addCommand(command, subcommand, ctx, argv, done);
  if (load === undefined) return;
  // A subcommand's options may also come before its name.
  for (const option of [...options, ...subcommands.flatMap((it) => it.options)])
    if (command.options.every(({ flags }) => flags !== option.flags))
      command.addOption(createOption(option).hideHelp(!options.includes(option)));
  command.action(async () => {
    const args = command.optsWithGlobals<{ pack?: string[]; [name: string]: unknown }>();
    command.registeredArguments.forEach((argument, index) => {
      const key = argument.name().replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
      if (command.processedArgs[index] !== undefined) args[key] = command.processedArgs[index];
    });
    const { run } = await load(args);
    const withPacks = { ...ctx, packs: resolvePacks(ctx, args.pack ?? []) };
    const call = await withTargetFollowed({ command: path, ctx: withPacks, args });
    const instead = call.command === path ? call.instead : ["worksheet", ...argv];
    if (instead !== undefined) {
      done(await runProgram(ctx, instead));
      return;
    }
    const { problem } = call.args;
    const given =
      typeof problem === "string"
        ? { ...call.args, problem: plainSlug(findWorkspace(call.ctx.cwd), problem) }
        : call.args;
    // Adds no `--pack` hints to JSON or a worksheet on stdout, because the user may pass those documents on.
    const isDocument = args["json"] === true || args["out"] === "-";
    try {
      done(await run(isDocument ? call.ctx : withPackHints(call.ctx), given, COMMANDS));
    } catch (error) {
      if (SEARCHES_UNKNOWN_NAMES.has(path) && isUnknownName(error)) {
        const { offerHits } = await import("./dialogues/search-hits.ts");
        await offerHits(call.ctx, error, command.args.join(" "));
      }
      throw error;
    }
  });
}

function isUnknownName(error: unknown): error is KataError {
  return error instanceof KataError && ["unknown-kata", "unknown-system"].includes(error.code);
}

/** Resolves the kata or design problem in a call's arguments, which may be given as a path or by any of its names. */
async function withTargetFollowed(given: Call): Promise<Call> {
  const { command, ctx, args } = given;
  const lists = KATA_LISTS.filter((key) => args[key] !== undefined);
  if (lists.length > 0) {
    const { slugs } = args;
    const call =
      Array.isArray(slugs) && !slugs.every(isSlug)
        ? await (await import("./paths/follow-path.ts")).followPaths(given, slugs)
        : given;
    return (await import("./names/follow-name.ts")).followNames(call, lists);
  }
  const key = PATH_ARGUMENTS[command] ?? ("problem" in args ? "problem" : "slug");
  const word = args[key];
  if (word === undefined && (command === "grade" || command === "hint") && hasOnlyWorksheets(ctx))
    return await (await import("./names/follow-name.ts")).followNoName(given);
  // These commands take the name of something that does not exist yet.
  if (typeof word !== "string" || command.endsWith("new")) return given;
  const mayBePath = !isSlug(word) || existsSync(join(ctx.cwd, word));
  const call = mayBePath
    ? await (await import("./paths/follow-path.ts")).followPath(given, key, word)
    : given;
  const wasPath = call.command !== command || call.args[key] !== word || call.ctx !== ctx;
  if (wasPath || isPlainGrade(call, word)) return call;
  return await (await import("./names/follow-name.ts")).followName(call, key, word);
}

function hasOnlyWorksheets({ cwd }: CliContext): boolean {
  const workspace = findWorkspace(cwd);
  return !existsSync(join(workspace, ATTEMPTS)) && existsSync(join(workspace, "worksheets"));
}

/** Whether the name can only mean one kata. Such a grade starts sooner without looking for others. */
function isPlainGrade({ command, ctx, args }: Call, word: string): boolean {
  if (command !== "grade") return false;
  if (args["file"] !== undefined) return ctx.packs.length === 0 && isSlug(word);
  const workspace = findWorkspace(ctx.cwd);
  return (
    existsSync(join(workspace, ATTEMPTS, word)) &&
    !existsSync(join(workspace, "worksheets", `${word}.md`))
  );
}

function createOption({ flags, help, parse, conflicts = [], implies }: CommandOption): Option {
  const option = new Option(flags, help).conflicts([...conflicts]);
  if (implies !== undefined) option.implies(implies);
  return parse === undefined ? option : option.argParser(parse);
}

function helpFooter({ details, examples }: CommandEntry, ctx: CliContext): string {
  return [
    ...(details === undefined ? [] : ["", details(ctx)]),
    "",
    "Examples:",
    ...examples.map((line) => `  ${line}`),
  ].join("\n");
}
