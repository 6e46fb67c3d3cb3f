import { spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { median } from "../../../graders/katas/grading/judge/statistics.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { designSlugs, type Kata, writeAnswer, writeYearOfUse } from "./year-of-use.ts";

/*
 * `npm run bench -- commands`: the CPU time of whole commands, in an empty folder and after a year of use. With
 * `--beside`, another built checkout runs each command too, in turn, and on its own answers.
 */
const MEMBERS = 8;
const DESIGNS_PER_MEMBER = 3;
/** Writes the process's CPU time in milliseconds to file descriptor 3. */
const REPORT_CPU = `data:text/javascript,import { writeSync } from "node:fs";
process.on("exit", () => { const { user, system } = process.cpuUsage(); writeSync(3, String((user + system) / 1000)); });`;

const EVERYDAY = [
  ...["url-shortener", "twitter", "uber"].map(
    (slug) => `year: worksheet grade worksheets/${slug}.md`,
  ),
  "new: list cache",
  "year: list idempotency",
  "year: status",
  // Only a workspace saves the grades, so the first of these grades every worksheet in each run.
  "new: group compare ../group",
  "year: group compare ../group",
];
const OTHERS = [
  "--help",
  "list",
  "show lru-cache",
  "show caching",
  "plan",
  "history",
  "practice today --json",
  "worksheet list",
  "worksheet twitter --out -",
  "worksheet uber --for interviewer --out -",
  "worksheet walk-through twitter",
  "pack list",
].flatMap((words) => [`new: ${words}`, `year: ${words}`]);
const RARE = [
  "new: status",
  "year: worksheet incident worksheets/twitter.md",
  "year: group share --as me --to .. --with-designs",
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    all: { type: "boolean", default: false },
    runs: { type: "string", default: "7" },
    beside: { type: "string" },
  },
});
const roots = [PACKAGE_ROOT, ...(values.beside === undefined ? [] : [resolve(values.beside)])];
const scratch = makeScratchFolder("bench");

function run(root: string, cwd: string, args: string[]): { stdout: string; cpuMs: number } {
  const { output, status } = spawnSync(
    process.execPath,
    ["--import", REPORT_CPU, join(root, "dist/cli/main.js"), ...args],
    { cwd, env: {}, encoding: "utf8", stdio: ["ignore", "pipe", "pipe", "pipe"] },
  );
  if (status !== 0) throw new Error(`kata ${args.join(" ")} exited with ${status}: ${output[2]}`);
  return { stdout: output[1] ?? "", cpuMs: Number(output[3]) };
}

/** Each member shares other designs, so that no grade can be reused. */
function writeGroup(home: string, kata: Kata): void {
  const slugs = designSlugs(home, kata);
  kata(home, "group", "init", "group");
  for (let member = 0; member < MEMBERS; member += 1) {
    const workspace = join(home, `member-${member}`);
    mkdirSync(workspace);
    const first = member * DESIGNS_PER_MEMBER;
    for (const slug of slugs.slice(first, first + DESIGNS_PER_MEMBER))
      writeAnswer(workspace, slug, kata);
    kata(workspace, "group", "share", "--as", `m${member}`, "--to", "../group", "--with-designs");
  }
}

function prepare(root: string, home: string): void {
  const kata: Kata = (cwd, ...args) => run(root, cwd, args).stdout;
  mkdirSync(join(home, "new"), { recursive: true });
  writeYearOfUse(join(home, "year"), kata);
  writeGroup(home, kata);
}

/** The median CPU time of each checkout. The first run only fills the caches. */
function measure(command: string): number[] {
  const [folder = "", words = ""] = command.split(": ");
  const rounds = Array.from({ length: Number(values.runs) + 1 }, () =>
    roots.map((root, at) => run(root, join(scratch, String(at), folder), words.split(" ")).cpuMs),
  ).slice(1);
  return roots.map((_, at) => median(rounds.map((round) => round[at] ?? 0)));
}

try {
  for (const [at, root] of roots.entries()) prepare(root, join(scratch, String(at)));
  const listed = values.all ? [...EVERYDAY, ...OTHERS, ...RARE] : EVERYDAY;
  for (const command of positionals.length > 0 ? positionals : listed) {
    const [ms = 0, besideMs] = measure(command);
    const beside =
      besideMs === undefined
        ? ""
        : `, beside ${besideMs.toFixed(0)} ms: ${(ms / besideMs).toFixed(2)}x`;
    process.stdout.write(`${command.padEnd(52)}${ms.toFixed(0)} ms${beside}\n`);
  }
} finally {
  removeScratchFolder(scratch);
}
