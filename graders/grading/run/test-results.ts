import type { RunnerTask } from "vitest";

export interface TestResult {
  /** The outermost `describe`; empty when there is none. */
  readonly suite: string;
  readonly name: string;
  /** Undefined when the test passed. */
  readonly failure: string | undefined;
}

/** vitest's tree of suites and tests, as a list. */
export function testResults(tasks: readonly RunnerTask[], suite = ""): TestResult[] {
  return tasks.flatMap((task) => {
    if (task.type === "suite") return testResults(task.tasks, suite || task.name);
    const { state, errors } = task.result ?? {};
    const failure = state === "pass" ? undefined : (errors?.[0]?.message ?? "it did not run");
    return [{ suite, name: task.name, failure }];
  });
}
