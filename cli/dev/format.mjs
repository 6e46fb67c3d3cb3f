// `node cli/dev/format.mjs --check | --write`: runs Prettier on the files that may need it.
// oxfmt finds those in seconds, where Prettier takes minutes to read every file. The two disagree about
// a few files, and Prettier decides. A file in oxfmt's format is never shown to Prettier.
import { spawnSync } from "node:child_process";

/** Windows limits the length of a command. */
const FILES_PER_COMMAND = 100;

const found = spawnSync(process.execPath, ["node_modules/oxfmt/bin/oxfmt", "--list-different"], {
  encoding: "utf8",
  stdio: ["ignore", "pipe", "inherit"],
});
const files = found.stdout.split(/\r?\n/).filter((file) => file !== "");
// oxfmt exits with 1 if it lists a file. Any other failure means that it could not read them all.
if (found.status !== (files.length === 0 ? 0 : 1)) process.exitCode = 1;

for (let from = 0; from < files.length; from += FILES_PER_COMMAND) {
  const args = [...process.argv.slice(2), ...files.slice(from, from + FILES_PER_COMMAND)];
  const { status } = spawnSync(
    process.execPath,
    ["node_modules/prettier/bin/prettier.cjs", ...args],
    { stdio: "inherit" },
  );
  if (status !== 0) process.exitCode = 1;
}
