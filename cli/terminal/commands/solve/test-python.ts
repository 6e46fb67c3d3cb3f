import { once } from "node:events";
import { readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { decodeFile, pathFrom, readInput, shellWord } from "../../../../graders/files/index.ts";
import { type ExampleRun, loadKata, tryExamples } from "../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  KataError,
  MAX_BYTES,
  Mutex,
} from "../../../../graders/model/index.ts";
import { type Attempt, PYTHON_TEST_FILE } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { requireProof } from "../../../workspace/katas/require-proof.ts";
import { terminalFrontEnd } from "../../dialogues/terminal-front-end.ts";
import { FileWatch } from "../../dialogues/watch/watch-file.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import { testRunText, testSummary } from "./test-text.ts";

interface TestOptions {
  /** Parts of the names of test files. */
  readonly filters: readonly string[];
  readonly watch: boolean | undefined;
  readonly testNamePattern: string | undefined;
}

/** Runs the unittest files next to a Python attempt, in the same sandbox as a grade. */
export async function testPython(
  ctx: CliContext,
  attempt: Attempt,
  options: TestOptions,
): Promise<ExitCode> {
  await requireProof(ctx, terminalFrontEnd(ctx), loadKata(ctx, attempt.slug));
  return await untilInterrupted(async (signal) => {
    const run = (): Promise<boolean> => runTests(ctx, attempt, options, signal);
    const passed = await run();
    const folder = pathFrom(ctx.cwd, dirname(attempt.file)) || ".";
    const where = folder === "." ? "" : ` discover ${shellWord(folder)}`;
    const python = process.platform === "win32" ? "py" : "python3";
    ctx.stderr.write(`With your own Python: ${python} -m unittest${where}\n`);
    if (options.watch === true) return await rerunOnSave(ctx, attempt.file, run, signal);
    if (passed) ctx.stderr.write(`Tests are not scored. For a grade: kata grade ${attempt.slug}\n`);
    return passed ? EXIT.ok : EXIT.failed;
  });
}

async function runTests(
  ctx: CliContext,
  { slug, file }: Attempt,
  { filters, testNamePattern = "" }: TestOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const wanted = testNamePattern
    .toLowerCase()
    .replace(/^test_/, "")
    .replaceAll("_", " ");
  const runs: ExampleRun[] = [];
  for (const name of testFilesOf(file, filters)) {
    const source = decodeFile(name, readInput(join(dirname(file), name), MAX_BYTES.attempt));
    const all = await tryExamples(loadKata(ctx, slug), file, () => source, signal);
    const run = { ...all, tests: all.tests.filter((it) => it.name.toLowerCase().includes(wanted)) };
    // Restores the real file name in tracebacks. The sandbox runs every test file under the example tests' name.
    ctx.stdout.write(
      testRunText(name, run, ctx).replaceAll(`test_${basename(file)},`, () => `${name},`),
    );
    runs.push(run);
  }
  const { text, passed } = testSummary(runs);
  ctx.stdout.write(`${text}\n`);
  return passed;
}

/** Lists the test files that match the filters: the first example tests, then later levels' and the user's own. */
function testFilesOf(file: string, filters: readonly string[]): string[] {
  const option = filters.find((filter) => filter.startsWith("-"));
  if (option !== undefined) {
    const why = "vitest does not run Python tests, so name only test files";
    throw new KataError("bad-option", { option: "A filter", value: option, why, command: "test" });
  }
  const first = `test_${basename(file)}`;
  return readdirSync(dirname(file))
    .filter((name) => PYTHON_TEST_FILE.test(name))
    .filter((name) => filters.length === 0 || filters.some((it) => name.includes(basename(it))))
    .sort((a, b) => Number(b === first) - Number(a === first) || a.localeCompare(b, "en"));
}

async function rerunOnSave(
  { stderr }: CliContext,
  file: string,
  run: () => Promise<boolean>,
  signal: AbortSignal,
): Promise<ExitCode> {
  const mutex = new Mutex();
  const onSave = (): void =>
    void mutex
      .runExclusive(run)
      .catch((error: Error) => signal.aborted || stderr.write(`${error.message}\n`));
  const files = new FileWatch(file, { onSave, onGone: () => {}, onPolling: () => {} });
  stderr.write("The tests run again on every save. Ctrl-C stops this.\n\n");
  if (!signal.aborted) await once(signal, "abort");
  await Promise.all([files.close(), mutex.idle]);
  return EXIT.inconclusive;
}
