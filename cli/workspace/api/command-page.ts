import { ADDRESS } from "./addresses.ts";

const PAGES = [
  [/^kata show ([a-z-]+)$/, ADDRESS.lesson, "the $1 lesson"],
  [/^kata start ([a-z\d/-]+)$/, ADDRESS.kata, "the $1 kata"],
  [
    /^kata review ([a-z\d-]+) --solution(?: --give-up)?$/,
    ADDRESS.kata,
    "the Review tab of the $1 kata",
  ],
  // A pack's design task may be named with its namespace, which its address does not have.
  [/^kata worksheet (?!grade$)(?:[a-z\d-]+\/)?([a-z\d-]+)$/, ADDRESS.design, "the $1 whiteboard"],
  [/^kata worksheet (?:[a-z\d-]+\/)?(\S+) --for answers$/, ADDRESS.ourDesign, "see our answer"],
  [
    /^kata mock --format design --task (?:[a-z\d-]+\/)?(\S+)$/,
    ADDRESS.newRound,
    "the $1 mock interview",
  ],
] as const;

/** The page that stands in for a command in a lesson, if there is one. */
export function pageOfCommand(command: string): { address: string; label: string } | undefined {
  for (const [pattern, addressOf, label] of PAGES) {
    const name = pattern.exec(command)?.[1];
    if (name !== undefined)
      return { address: addressOf(name), label: command.replace(pattern, label) };
  }
  return undefined;
}
