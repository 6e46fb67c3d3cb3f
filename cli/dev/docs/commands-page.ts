import { format } from "prettier";
import type { CommandEntry } from "../../terminal/commands/command-entry.ts";
import { COMMANDS } from "../../terminal/commands/table.ts";
import { type CommandOption, GLOBAL_OPTIONS } from "../../terminal/commands/usage.ts";

/** The reference of the commands: its path under docs/, and its text. */
export async function commandsPage(): Promise<[string, string]> {
  const text = [
    "# Commands",
    "<!-- Generated from the usage.ts files in cli/terminal/commands by `npm run build && npm run docs`. -->",
    "Run `kata` by itself to see your next step, or add `--help` to any command. " +
      "An argument in `<angle brackets>` is required, and an argument in `[square brackets]` is optional. " +
      "A slug is the short name of a kata, as the [catalog](catalog.md) shows it. " +
      "[Errors and exit codes](errors.md) have their own page.",
    "Every command takes these options:",
    optionTable(GLOBAL_OPTIONS),
    ...COMMANDS.flatMap((entry) => describeCommand(entry, ["kata"])),
  ].join("\n\n");
  return ["reference/commands.md", await format(text, { parser: "markdown", printWidth: 100 })];
}

function describeCommand(entry: CommandEntry, parents: readonly string[]): string[] {
  const { name, summary, options, examples, load, subcommands = [] } = entry;
  const words = [...parents, name];
  const positional = entry.positional ?? (load === undefined ? "<command>" : []);
  return [
    `${"#".repeat(words.length)} ${words.join(" ")}`,
    `\`${words.concat(positional).join(" ")}\`: ${escapeMarkup(summary)}.`,
    optionTable(options),
    examples.length === 0 ? "" : ["```", ...examples.map(withShellComment), "```"].join("\n"),
    ...subcommands.flatMap((subcommand) => describeCommand(subcommand, words)),
  ];
}

/** Turns an example's remark into a comment, so that the whole line can be pasted. */
function withShellComment(example: string): string {
  return example.replace(/ {2,}/, "$&# ");
}

function optionTable(options: readonly CommandOption[]): string {
  const rows = options.map(({ flags, help }) => [`\`${flags}\``, escapeMarkup(help)]);
  return rows.length === 0 ? "" : table(["option", "meaning"], rows);
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return [header, header.map(() => "---"), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`)
    .join("\n");
}

function escapeMarkup(text: string): string {
  return text.replaceAll(/[<*]/g, "\\$&");
}
