export function tmpdir(): string {
  return "/tmp";
}

export function homedir(): string {
  return "/home";
}

/** With a spare core, a grade would start a second worker for memory, which a page cannot measure. */
export function availableParallelism(): number {
  return 1;
}

export function hostname(): string {
  return "browser";
}
