#!/usr/bin/env node
import module from "node:module";
import { fileURLToPath } from "node:url";

/** The oldest major version of Node that kata runs on. It matches `engines` in package.json. */
const OLDEST_NODE = 26;

/** Commands that run much code once, and so would spend a third of their CPU time in V8's compilers. */
const SHORT_COMMANDS = new Set(["group", "status", "worksheet"]);
const SHORT_RUN_FLAGS = [
  // Node caches only the functions that are compiled when a file loads.
  "--no-lazy",
  "--invocation-count-for-feedback-allocation=30",
  "--invocation-count-for-maglev=2000",
  "--invocation-count-for-turbofan=50000",
  "--max-maglev-inlined-bytecode-size-cumulative=100",
  "--regexp-tier-up-ticks=50",
  "--no-regexp-peephole-optimization",
];
const NODE_MODULES = ["child_process", "crypto", "fs", "process", "util", "zlib"];

// Checked before anything else loads, because an older Node would fail there with a confusing error.
if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
  process.stderr.write(
    `kata needs Node ${OLDEST_NODE} or later, and this is Node ${process.versions.node}.\n` +
      "Install it from https://nodejs.org, and try again.\n",
  );
  process.exit(2);
}

const isShort = SHORT_COMMANDS.has(process.argv[2] ?? "");
// Node's own modules come with bytecode that is valid only under the default flags, so they load first.
if (isShort) await Promise.all(NODE_MODULES.map((name) => import(`node:${name}`)));
// The cache has a folder for each set of flags, so they are set before it is enabled.
if (isShort) setV8Flags(SHORT_RUN_FLAGS.join(" "));

// Caches the CLI's bytecode. We pass our own folder, because all users share Node's default one.
const cache = module.enableCompileCache(
  fileURLToPath(new URL("../../node_modules/.cache/kata-bytecode", import.meta.url)),
);
// In a read-only install, every run would compile all functions.
if (isShort && cache.directory === undefined) setV8Flags("--lazy");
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

function setV8Flags(flags: string): void {
  process.getBuiltinModule("node:v8").setFlagsFromString(flags);
}
