// A setup file for vitest under .ci/run: appends each test file's cost to $TEST_RESULTS.costs, as
// "name <tab> seconds <tab> CPU seconds". A file's cost includes its imports and every process it starts.
import { execFileSync } from "node:child_process";
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";
import { afterAll, expect } from "vitest";

// vitest runs this file again for each test file of a process.
const meter = (globalThis[Symbol.for("kata.costMeter")] ??= startMeter(process.env.TEST_RESULTS));

afterAll(() => {
  const [seconds, cpuSeconds] = [process.uptime(), readCpuSeconds(meter.log)];
  const name = relative(".", expect.getState().testPath);
  const cpu = cpuSeconds === undefined ? "" : cpuSeconds - meter.cpuSeconds;
  appendFileSync(meter.costs, `${name}\t${seconds - meter.seconds}\t${cpu}\n`);
  Object.assign(meter, { seconds, cpuSeconds: cpuSeconds ?? 0 });
});

/** perf also counts a sandbox that is killed, whose CPU time the kernel reports to no parent. */
function startMeter(results) {
  const log = `${results}.perf-${process.pid}`;
  const perf = `perf stat -x, -I 200 -e task-clock -p ${process.pid} -o "$0"`;
  // In the background of a shell, perf is no child of this process, whose children some tests count.
  execFileSync("sh", ["-c", `LC_ALL=C ${perf} &`, log], { stdio: "ignore" });
  const { user, system } = process.cpuUsage();
  return { costs: `${results}.costs`, log, seconds: 0, cpuSeconds: -(user + system) / 1e6 };
}

/** Undefined if perf has counted nothing. Each line of its log is "time,milliseconds,…". */
function readCpuSeconds(log) {
  const text = existsSync(log) ? readFileSync(log, "utf8") : "";
  const intervals = [...text.matchAll(/^ *[\d.]+,([\d.]+),/gm)];
  if (intervals.length === 0) return undefined;
  let totalMs = 0;
  for (const [, ms] of intervals) totalMs += Number(ms);
  return totalMs / 1_000;
}
