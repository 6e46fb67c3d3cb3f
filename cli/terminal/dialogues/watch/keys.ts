/** The keys of `kata watch`: each with its label, and the line that `?` shows. */
export const KEYS = [
  ["d", "debug", "run the failure on screen under a debugger"],
  ["p", "replay", "run that failure again and show it in full"],
  ["h", "hint", "show the next hint; this is recorded"],
  ["s", "statement", "show the task and its rules"],
  ["?", "all keys", "show this list"],
  ["q", "quit", "stop watching"],
  ["r", "run", "grade again now"],
  ["b", "budgets", "grade everything, budgets included"],
  ["f", "focus", "check only the first failing property until it holds"],
  ["n", "next", "move on to the next kata"],
  ["l", "list", "show all katas"],
  ["x", "reset", "start over from the stub; your work is backed up"],
] as const;

/** The keys that fit on the last line of the screen. */
export const MAIN_KEYS: readonly (typeof KEYS)[number][] = KEYS.slice(0, 6);

export function keyHelp(): string {
  return KEYS.map(([key, label, help]) => `${key}  ${label.padEnd(10)} ${help}\n`).join("");
}
