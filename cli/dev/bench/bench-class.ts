import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { writeSampleClass } from "./sample-class.ts";

/*
 * `npm run bench:class [-- <students> [slug…]]`: grades per minute of `kata class grade`, from start to
 * exit, on 1, 2, 4, … cores. Every file is distinct. A right answer costs most: it runs with both seeds.
 */
const [count = "40", ...named] = process.argv.slice(2);
const slugs = named.length > 0 ? named : ["lru-cache"];
const students = Number(count);
const cwd = mkdtempSync(join(tmpdir(), "kata-bench-"));

/** The processors that this process may use, if `taskset` is available to pin a child to some of them. */
function allowedProcessors(): number[] | undefined {
  if (spawnSync("taskset", ["--version"]).status !== 0) return undefined;
  const list = /Cpus_allowed_list:\s*(\S+)/.exec(readFileSync("/proc/self/status", "utf8"))?.[1];
  return list?.split(",").flatMap((range) => {
    const [first = 0, last = first] = range.split("-").map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
}

function gradesPerMinute(folder: string, cores: number, options: readonly string[]): string {
  const processors = allowedProcessors()?.slice(0, cores);
  const [command = "", ...args] = [
    ...(processors === undefined ? [] : ["taskset", "--cpu-list", processors.join()]),
    process.execPath,
    BUILT.main,
    "class",
    "grade",
    folder,
    "--katas",
    slugs.join(),
    "--jobs",
    `${cores}`,
    "--without-bubblewrap",
    "--json",
    ...options,
  ];
  rmSync(join(cwd, "results"), { recursive: true, force: true });
  const startedMs = performance.now();
  const { stdout, stderr } = spawnSync(command, args, {
    cwd,
    encoding: "utf8",
    maxBuffer: 2 ** 28,
  });
  const minutes = (performance.now() - startedMs) / 60_000;
  const { grades } = JSON.parse(stdout) as { grades?: { status: string }[] };
  if (grades === undefined) throw new Error(stderr);
  const others = folder === "right" ? grades.filter(({ status }) => status !== "passed").length : 0;
  return `${(grades.length / minutes).toFixed(0)}${others > 0 ? ` (${others} did not pass)` : ""}`;
}

try {
  const katas = slugs.map((slug) => loadKata({ root: PACKAGE_ROOT }, slug));
  writeSampleClass(join(cwd, "right"), katas, { students, withMistakes: false });
  writeSampleClass(join(cwd, "mixed"), katas, { students, withMistakes: true });
  const all = availableParallelism();
  process.stdout.write(
    `${students} students, ${slugs.join(", ")}; load ${loadavg()[0]?.toFixed(1)}\n`,
  );
  const line = (cores: string, cells: readonly string[]): void => {
    process.stdout.write(`${cores.padStart(5)}${cells.map((it) => it.padStart(26)).join("")}\n`);
  };
  line("cores", ["properties, half wrong", "properties, all right", "full grades, all right"]);
  for (let cores = 1; cores < 2 * all; cores *= 2) {
    const used = Math.min(cores, all);
    line(`${used}`, [
      gradesPerMinute("mixed", used, ["--no-budget"]),
      gradesPerMinute("right", used, ["--no-budget"]),
      gradesPerMinute("right", used, []),
    ]);
  }
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
