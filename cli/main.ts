#!/usr/bin/env node
import { createContext, runCommandLine } from "./run-command-line.ts";

for (const stream of [process.stdout, process.stderr]) {
  // `kata list | head` closes the pipe early; that is nobody's fault.
  stream.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") throw error;
  });
}

const exit = await runCommandLine(createContext(process), process.argv.slice(2));
// The test runner sets an exit code of its own and may leave timers behind: end here, once all that
// was printed is out.
process.stdout.write("", () => process.exit(exit));
