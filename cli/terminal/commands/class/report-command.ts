import { resolve } from "node:path";
import {
  commonState,
  mergeShards,
  ResultsFolder,
  shardsIn,
} from "../../../../graders/class/index.ts";
import { type ExitCode, KataError } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import { addAutograder } from "./platforms/add-autograder.ts";
import { readRules } from "./read-rules.ts";
import { writeResults } from "./report/write-results.ts";
import type { CLASS_REPORT } from "./usage.ts";

const COMMAND = "class report";

/** Merges shards and writes the tables again. Nothing is graded. */
export async function run(ctx: CliContext, args: ArgsOf<typeof CLASS_REPORT>): Promise<ExitCode> {
  const out = args.out ?? (args.results.length === 1 ? args.results[0] : undefined);
  const [first, ...others] = args.results.flatMap((folder) => shardsIn(resolve(ctx.cwd, folder)));
  if (out === undefined || first === undefined) {
    const example = "shard-1/ shard-2/ --out results/";
    throw new KataError("missing-argument", { command: COMMAND, what: "--out to merge", example });
  }
  const results = new ResultsFolder(resolve(ctx.cwd, out));
  results.requireOurs();
  const graded = commonState([first, ...others]);
  const state = { ...graded, rules: readRules(ctx, args, COMMAND, graded.katas, graded.rules) };
  results.writeState(state);
  mergeShards(state, [first, ...others], results);
  if (args.format !== undefined) await addAutograder(ctx, results.path, state);
  return writeResults(ctx, results, state, { isJson: args.json === true });
}
