const MAX_LINE_LENGTH = 8_192;

/** Joins what Python writes into lines. */
export class Output {
  readonly #print: (lines: string) => void;
  #unprinted = "";
  #captured: string | undefined;

  constructor(print: (lines: string) => void) {
    this.#print = print;
  }

  get isCapturing(): boolean {
    return this.#captured !== undefined;
  }

  write(text: string): void {
    if (this.#captured !== undefined) {
      this.#captured += text;
      return;
    }
    const all = this.#unprinted + text;
    const end = all.length > MAX_LINE_LENGTH ? all.length : all.lastIndexOf("\n");
    this.#unprinted = all.slice(end + 1);
    if (end >= 0) this.#print(all.slice(0, end));
  }

  /** Prints the last line, even without its line break. */
  flush(): void {
    if (this.#unprinted !== "") this.write("\n");
  }

  /** Returns what `work` writes, instead of printing it. */
  capture(work: () => void): string {
    this.#captured = "";
    try {
      work();
      return this.#captured;
    } finally {
      this.#captured = undefined;
    }
  }
}
