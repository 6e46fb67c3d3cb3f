/** Runs tasks one at a time, in the order in which they were given. */
export class Mutex {
  #idle: Promise<void> = Promise.resolve();

  /** Resolves when every task given so far has ended, even by failing. */
  get idle(): Promise<void> {
    return this.#idle;
  }

  runExclusive<Result>(task: () => Result | Promise<Result>): Promise<Result> {
    const result = this.#idle.then(task);
    const release = (): void => {};
    this.#idle = result.then(release, release);
    return result;
  }
}
