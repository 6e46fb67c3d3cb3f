import { clearScreenDown, createInterface, moveCursor } from "node:readline";

/** Input lines, read with a timeout. */
export interface LineSource {
  /** The next line, undefined after `ms` without one, null when there are no more. */
  next(ms: number): Promise<string | undefined | null>;
  /** Runs `write` so that its lines appear above a line that is still being typed. */
  above(write: () => void): void;
  close(): void;
}

/** Reads lines from a terminal or a pipe; Ctrl-C and Ctrl-D end it. */
export function readLines(
  input: NodeJS.ReadableStream,
  output?: NodeJS.WritableStream,
): LineSource {
  const reader = createInterface({
    input,
    ...(output === undefined ? {} : { output, terminal: true, prompt: "" }),
  });
  const lines: string[] = [];
  let isClosed = false;
  let wake: (() => void) | undefined;
  reader.on("line", (line) => {
    lines.push(line);
    wake?.();
  });
  reader.on("SIGINT", () => reader.close());
  reader.on("close", () => {
    isClosed = true;
    wake?.();
  });
  return {
    async next(ms) {
      if (lines.length === 0 && !isClosed) {
        await new Promise<void>((resolve) => {
          const timer = setTimeout(resolve, ms);
          wake = () => {
            clearTimeout(timer);
            resolve();
          };
        });
        wake = undefined;
      }
      return lines.shift() ?? (isClosed ? null : undefined);
    },
    above(write) {
      if (output === undefined || isClosed || reader.line === "") return write();
      const { rows, cols } = reader.getCursorPos();
      moveCursor(output, -cols, -rows);
      clearScreenDown(output);
      write();
      // The redraw begins by moving up as many rows as the line had wrapped.
      output.write("\n".repeat(rows));
      reader.prompt(true);
    },
    close: () => reader.close(),
  };
}
