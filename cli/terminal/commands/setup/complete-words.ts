import type { CommandEntry } from "../command-entry.ts";
import { type CommandOption } from "../usage.ts";

/** Lists the values for a placeholder in the command table, such as `<slug>` or `<difficulty>`. */
export interface Choices {
  /** The values of a kind of placeholder, or undefined if they cannot be listed, such as files. */
  (kind: string): readonly string[] | undefined;
}

const GLOBAL_OPTIONS = ["--help", "--pack", "--plain", "--version"];
const HELP = ["--help"];

/**
 * Returns the completions for the last word, which may be empty. `words` excludes `kata` itself.
 * Command names, options and value kinds all come from the command table.
 */
export function completeWords(
  words: readonly string[],
  commands: readonly CommandEntry[],
  choices: Choices,
): string[] {
  const current = words.at(-1) ?? "";
  const before = skipGlobals(words.slice(0, -1));
  const [name, ...rest] = before;
  const matching = (candidates: readonly string[] = []): string[] =>
    [...new Set(candidates)].filter((word) => word.startsWith(current)).toSorted();
  if (name === undefined || name === "help") {
    if (current.startsWith("-")) return matching(GLOBAL_OPTIONS);
    return rest.length > 0 ? [] : matching(commands.map((command) => command.name));
  }
  const command = commands.find((entry) => entry.name === name);
  if (command === undefined) return [];
  const subcommands = command.subcommands ?? [];
  const verbs = subcommands.map((entry) => entry.name);
  if (verbs.includes(rest[0] ?? "")) return completeWords([...rest, current], subcommands, choices);
  const flags = command.options.map((option) => readFlags(option));
  const given = operands(rest, flags);
  const slots = readSlots(command.positional ?? "");
  const pendingFlag = flags.find((flag) => flag.name === rest.at(-1));
  if (pendingFlag?.value !== undefined)
    return matching(pendingFlag.values ?? choices(kindOf(pendingFlag)));
  if (current.startsWith("-")) return matching([...flags.map((flag) => flag.name), ...HELP]);
  const slot = slots[given.length] ?? slots.find(({ isRest }) => isRest);
  if (slot === undefined) return rest.length === 0 ? matching(verbs) : [];
  const readings = name === "show" && given.length === 0 ? (choices("reading") ?? []) : [];
  return matching([...verbs, ...readings, ...(choices(kindAt(name, slot.kind)) ?? [])]);
}

interface Flag {
  readonly name: string;
  /** The kind of its value, when it takes one. */
  readonly value: string | undefined;
  readonly values: CommandOption["values"];
}

function readFlags({ flags, values }: CommandOption): Flag {
  const [name = "", value] = flags.replace(/^-\w, /, "").split(" ");
  return { name, values, value: value?.replace(/[<>[\].]/g, "") };
}

/** Returns the kind of a flag's value. `<name>` is free text, except after `--chapter`. */
function kindOf({ name, value = "" }: Flag): string {
  return name === "--chapter" ? "chapter" : value;
}

function readSlots(positional: string): { kind: string; isRest: boolean }[] {
  return positional
    .split(" ")
    .filter((word) => word !== "")
    .map((word) => ({ kind: word.replace(/[<>[\].]/g, ""), isRest: word.includes("...") }));
}

/** The words that are neither options nor option values. */
function operands(words: readonly string[], flags: readonly Flag[]): string[] {
  return words.filter((word, index) => {
    const before = flags.find((flag) => flag.name === words[index - 1]);
    return !word.startsWith("-") && before?.value === undefined;
  });
}

/** Skips global options, which may come before the command. */
function skipGlobals(words: readonly string[]): readonly string[] {
  let index = 0;
  while (words[index]?.startsWith("-") === true) index += words[index] === "--pack" ? 2 : 1;
  return words.slice(index);
}

/** Prefixes the placeholders `action` and `name` with the command, because their values differ per command. */
function kindAt(command: string, kind: string): string {
  return kind === "action" || kind === "name" ? `${command} ${kind}` : kind;
}
