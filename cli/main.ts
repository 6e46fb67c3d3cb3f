#!/usr/bin/env node
import { createContext, runCommandLine } from "./run-command-line.ts";

for (const stream of [process.stdout, process.stderr]) {
  // `kata list | head` closes the pipe early, which is not an error.
  stream.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") throw error;
  });
}

const exit = await runCommandLine(createContext(process), process.argv.slice(2));
// A library may leave timers running, so exit explicitly once stdout is flushed.
process.stdout.write("", () => process.exit(exit));
