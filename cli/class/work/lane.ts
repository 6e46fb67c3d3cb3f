import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import {
  addBudgets,
  gradeAttempt,
  PROPERTY_POINTS,
  WarmSpec,
  withSlashes,
  type GradeReport,
} from "../../../graders/index.ts";
import type { Task } from "./plan-class.ts";

/**
 * Grades one attempt after another, each in a new process. They take turns in one folder, so that the
 * spec stays loaded, and so that an attempt finds no other student's files beside its own.
 */
export class Lane {
  readonly #folder: string;
  readonly #signal: AbortSignal;
  readonly #warm = new WarmSpec();

  constructor(folder: string, signal: AbortSignal) {
    this.#folder = folder;
    this.#signal = signal;
  }

  async gradeProperties(task: Task, freshSeed: number): Promise<GradeReport> {
    const request = { kata: task.kata, file: this.#place(task), freshSeed, budget: false };
    const report = await gradeAttempt({ ...request, signal: this.#signal, warm: this.#warm });
    if (report.verdict !== "ungradable") return this.#withoutFolder(report);
    // How far the spec got before the type check stopped it is a matter of luck.
    const score = { ...report.score, judged: PROPERTY_POINTS };
    return this.#withoutFolder({ ...report, properties: [], output: "", score });
  }

  async gradeBudgets(task: Task, report: GradeReport): Promise<GradeReport> {
    const request = { kata: task.kata, file: this.#place(task), signal: this.#signal };
    return this.#withoutFolder(await addBudgets(report, request));
  }

  /** Ends the spare worker. The lane can still be used. */
  close(): Promise<void> {
    return this.#warm.close();
  }

  #place({ kata, snapshot }: Task): string {
    rmSync(this.#folder, { recursive: true, force: true });
    const [entry = ""] = snapshot.files.map(([path, content]) => {
      const file = join(this.#folder, "attempts", kata.slug, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, content);
      return file;
    });
    return entry;
  }

  /** Paths as the student knows them: attempts/<slug>/<slug>.ts. */
  #withoutFolder(report: GradeReport): GradeReport {
    const folder = JSON.stringify(this.#folder + sep).slice(1, -1);
    // Stack traces have slashes on Windows too.
    const inStacks = JSON.stringify(withSlashes(this.#folder + sep)).slice(1, -1);
    const text = JSON.stringify(report).replaceAll(folder, "").replaceAll(inStacks, "");
    return JSON.parse(text) as GradeReport;
  }
}
