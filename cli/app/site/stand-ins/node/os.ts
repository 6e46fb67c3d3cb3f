export function tmpdir(): string {
  return "/tmp";
}

export function homedir(): string {
  return "/home";
}

export function availableParallelism(): number {
  return navigator.hardwareConcurrency;
}
