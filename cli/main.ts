#!/usr/bin/env node
import module from "node:module";
import { fileURLToPath } from "node:url";

// From Node 22 on, the bytecode of the CLI is kept. Node's default folder is one that all users share.
(module as { enableCompileCache?: (dir: string) => unknown }).enableCompileCache?.(
  fileURLToPath(new URL("../../node_modules/.cache/kata-bytecode", import.meta.url)),
);
const { createContext, runCommandLine } = await import("./run-command-line.ts");

for (const stream of [process.stdout, process.stderr]) {
  // `kata list | head` closes the pipe early, which is not an error.
  stream.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") throw error;
  });
}

const exit = await runCommandLine(createContext(process), process.argv.slice(2));
// A library may leave timers running, so exit explicitly once stdout is flushed.
process.stdout.write("", () => process.exit(exit));
