import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import type { BudgetResult, GradeReport } from "../../../graders/model/grade-report.ts";

/*
 * `npm run soak:budgets [grades] [time|growth|count|memory] [idle|busy]`: full grades of attempts
 * with a known cost, half of them while every core is busy. A verdict is wrong if it contradicts that
 * cost. Inconclusive ones are counted separately.
 */
const GRADES = Number(process.argv[2] ?? 30);
const ONLY = process.argv[3];
const LOADS = ["idle", "busy"].filter((load) => load === (process.argv[4] ?? load));
/** The time limit of the toy kata `spin`. */
const LIMIT = 3;
const TOYS = join(PACKAGE_ROOT, "graders/fixtures/root");

interface Sample {
  readonly kind: BudgetResult["kind"];
  readonly kata: "spin" | "shelf";
  readonly cost: string;
  readonly source: string;
  readonly expected: "passed" | "failed";
  /** What the budget measured. */
  readonly measurementOf: (budget: BudgetResult) => number | undefined;
}

const spin = readFileSync(join(TOYS, "solutions/toys/spin/solution.ts"), "utf8");
const times = [1, 1.5, 2.5, 3.5, 6].map((cost): Sample => {
  return {
    kind: "time",
    kata: "spin",
    cost: `${cost}x`,
    source: spin.replace("20_000", String(20_000 * cost)),
    expected: cost < LIMIT ? "passed" : "failed",
    measurementOf: ({ ratio }) => ratio,
  };
});

function shelf(
  kind: Sample["kind"],
  cost: string,
  file: string,
  measurementOf: Sample["measurementOf"],
): Sample {
  const stub = JSON.stringify(join(TOYS, "katas/toys/shelf/stub.ts"));
  const source = readFileSync(join(TOYS, "solutions/toys/shelf", file), "utf8").replace(
    /"[^"]*\/stub\.ts"/,
    stub,
  );
  const expected = file === "solution.ts" ? "passed" : "failed";
  return { kind, kata: "shelf", cost, source, expected, measurementOf };
}

const slope = ({ slope: measured }: BudgetResult): number | undefined => measured;
const bytes = ({ bytes: measured }: BudgetResult): number | undefined => measured;
const count = ({ count: measured }: BudgetResult): number | undefined => measured;
const SAMPLES: readonly Sample[] = [
  ...times,
  shelf("growth", "O(1)", "solution.ts", slope),
  shelf("growth", "O(n)", "wrong/linear.ts", slope),
  shelf("growth", "O(n^2)", "wrong/quadratic.ts", slope),
  shelf("count", "1 compare", "solution.ts", count),
  shelf("count", "2 compares", "wrong/compares.ts", count),
  shelf("memory", "bits", "solution.ts", bytes),
  shelf("memory", "booleans", "wrong/booleans.ts", bytes),
  shelf("memory", "Set", "wrong/set.ts", bytes),
].filter(({ kind }) => ONLY === undefined || kind === ONLY);

const dir = mkdtempSync(join(tmpdir(), "kata-soak-"));
let wrong = 0;
let inconclusive = 0;

interface Grade {
  readonly verdict: GradeReport["verdict"];
  readonly measured: number;
  readonly ms: number;
}

function grade({ kata, kind, source, measurementOf }: Sample): Grade {
  const file = join(dir, `${kata}.ts`);
  writeFileSync(file, source);
  const env = { PATH: process.env["PATH"] ?? "", KATA_ROOT: TOYS };
  const args = [BUILT.main, "grade", kata, "--file", file, "--json"];
  const { stdout } = spawnSync(process.execPath, args, { cwd: dir, env, encoding: "utf8" });
  const report = JSON.parse(stdout) as GradeReport;
  const budget = report.budgets.find((each) => each.kind === kind);
  const measured = (budget && measurementOf(budget)) ?? Number.NaN;
  return { verdict: report.verdict, measured, ms: report.times.budgetsMs };
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

function row(cells: readonly string[]): void {
  process.stdout.write(`${cells.map((cell) => cell.padStart(11)).join("")}\n`);
}

function report(load: string, sample: Sample, grades: readonly Grade[]): void {
  const verdicts = (verdict: string): number => grades.filter((g) => g.verdict === verdict).length;
  const undecided = verdicts("inconclusive");
  inconclusive += undecided;
  wrong += grades.length - undecided - verdicts(sample.expected);
  const measured = grades.map((each) => each.measured).filter((each) => !Number.isNaN(each));
  row([
    load,
    sample.kind,
    sample.cost,
    String(verdicts("passed")),
    String(verdicts("failed")),
    String(undecided),
    ...[median(measured), Math.min(...measured), Math.max(...measured)].map((each) =>
      each.toFixed(2),
    ),
    median(grades.map(({ ms }) => ms)).toFixed(0),
    (loadavg()[0] ?? 0).toFixed(1),
  ]);
}

try {
  const numbers = ["median", "min", "max"];
  row(["load", "budget", "cost", "passed", "failed", "inconcl.", ...numbers, "ms", "load avg"]);
  for (const load of LOADS) {
    const cores = load === "busy" ? availableParallelism() : 0;
    const busy = Array.from({ length: cores }, () =>
      spawn(process.execPath, ["-e", "for (;;);"], { stdio: "ignore" }),
    );
    try {
      for (const sample of SAMPLES) {
        const grades = Array.from({ length: GRADES }, () => grade(sample));
        report(load, sample, grades);
      }
    } finally {
      for (const child of busy) child.kill("SIGKILL");
    }
  }
} finally {
  rmSync(dir, { recursive: true, force: true });
}
process.stdout.write(`\n${wrong} wrong verdicts, ${inconclusive} inconclusive\n`);
process.exitCode = wrong === 0 ? 0 : 1;
