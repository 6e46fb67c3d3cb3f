export function tmpdir(): string {
  return "/tmp";
}

export function availableParallelism(): number {
  return navigator.hardwareConcurrency;
}
