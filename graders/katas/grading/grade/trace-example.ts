import { readFileSync } from "node:fs";
import { findKatas, loadKataAt } from "../../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { readTextFile } from "../../../files/read-text-file.ts";
import { readPythonInterface } from "../../catalog/python-paths.ts";
import { valueExports } from "../../catalog/stub-exports.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { Kata } from "../../../model/kata.ts";
import { languageOf } from "../../../model/language.ts";
import type { Trace } from "../../../model/trace.ts";
import { runSpec } from "../run/run-spec.ts";
import { isOverLimit, staticCheck } from "../run/static-check.ts";
import { COMMON_SEED } from "./spec-plan.ts";

/** A kata's fault-free example scenario, as run by the nodes in a given file. */
export interface TracedExample {
  readonly story: Trace;
  /** Why it ended early, if it did. */
  readonly broken?: string;
}

/**
 * Runs a simulation kata's example scenario with the nodes in a file.
 * @throws KataError `no-example`, `attempt-unreadable`, `interrupted`, `too-busy`
 */
export async function traceExample(
  kata: Kata,
  file: string,
  signal?: AbortSignal,
): Promise<TracedExample> {
  const { slug, paths } = kata;
  const refusal = (await staticCheck(file)).find(isOverLimit);
  if (refusal) throw new KataError("attempt-unreadable", { file, slug, why: refusal.why });
  const plan = {
    slug,
    subjects: [{ name: "traced", file }],
    exports: valueExports(readFileSync(paths.stub, "utf8")),
    seed: COMMON_SEED,
    tracesExample: true,
  };
  const run = await runSpec(kata, plan, signal === undefined ? {} : { signal });
  if (signal?.aborted === true) throw new KataError("interrupted", { slug });
  const traced = run.subjects.get("traced");
  if (traced?.story !== undefined) {
    if (languageOf(file) !== "python") return traced.story;
    const { runInPythonTerms } = await import("../python-wording/in-python-terms.ts");
    return runInPythonTerms(traced.story, readPythonInterface(paths), readTextFile(file));
  }
  if (traced?.end.kind === "complete")
    throw new KataError("no-example", {
      slug,
      next: `These katas have one: ${clusterKatas().join(", ")}`,
    });
  if (run.process.doubt === "starved") throw new KataError("too-busy");
  const why =
    traced?.end.kind === "load-failed" ? traced.end.message : "its nodes did not return in time";
  throw new KataError("attempt-unreadable", { file, slug, why });
}

function clusterKatas(): string[] {
  return findKatas(PACKAGE_ROOT)
    .map((place) => loadKataAt(PACKAGE_ROOT, place))
    .filter(({ paths }) => readFileSync(paths.spec, "utf8").includes("check.example"))
    .map(({ slug }) => slug);
}
