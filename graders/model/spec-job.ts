import { z } from "zod";
import type { SpecPlan } from "./outcome.ts";
import type { PythonJob } from "./python-job.ts";

/** A module as JavaScript, or why it could not be compiled. */
export type CompiledModule =
  | {
      readonly code: string;
      /** The modules that it may import, by specifier. */
      readonly imports: Readonly<Record<string, string>>;
    }
  | { readonly error: string };

/** All the code that a spec's worker can load, apart from the harness. A module's ID is its path. */
export interface SpecCode {
  readonly spec: string;
  /** The ID of each subject, by its file in the plan. */
  readonly subjects: Readonly<Record<string, string>>;
  readonly modules: Readonly<Record<string, CompiledModule>>;
  /** Present if the subjects are written in Python. They are then not among the modules. */
  readonly python?: PythonJob;
}

/** The first line of a spec worker's private channel. */
export interface SpecJob extends SpecPlan {
  readonly code: SpecCode;
}

const TestResult = z.strictObject({
  /** The outermost `describe`; empty when there is none. */
  suite: z.string(),
  name: z.string(),
  /** Absent when the test passed. */
  failure: z.string().optional(),
});
export type TestResult = z.infer<typeof TestResult>;

/** What the test runner itself reports, before and after the spec's own records. */
export const RunnerRecord = z.discriminatedUnion("t", [
  z.strictObject({ t: z.literal("importing") }),
  z.strictObject({
    t: z.literal("finished"),
    tests: z.array(TestResult),
    /** Why the spec could not be loaded, or the first error that nothing handled. */
    problem: z.string().optional(),
  }),
]);
export type RunnerRecord = z.infer<typeof RunnerRecord>;
