import { setLanguageAdapter } from "../harness/language-adapter.ts";
import { captureConsole, emit } from "../harness/sink.ts";
import type { Refusal } from "../model/refusal.ts";
import { PYTHON_SLOWDOWN, type PythonJob } from "../model/python-job.ts";
import type { TestResult } from "../model/spec-job.ts";
import type { Bridge } from "./bridge/bridge.ts";
import { JSON_SLOT } from "./bridge/slot.ts";
import { loadSubject, startBridge } from "./load-subject.ts";
import { RunNotes } from "./run-notes.ts";

/* Loads Python subjects inside a spec's worker, and runs their example tests. */

const MAX_BYTES = 256 * 1024 * 1024;

// oxlint-disable-next-line no-console -- the harness has replaced it, to collect the attempt's output
const print = (lines: string): void => console.log("%s", lines);

/** Starts Python, tells the harness about it, and returns the function that loads a subject. */
export async function startSubjects(job: PythonJob): Promise<(file: string) => object> {
  const bridge = await startBridge(job, {
    maxBytes: MAX_BYTES,
    print,
    onHalt: (why, stack) => emit({ t: "halted", why, stack }),
  });
  const { notJudged = {} } = job.interface;
  const notes = new RunNotes(bridge);
  setLanguageAdapter({
    slowdown: PYTHON_SLOWDOWN,
    notJudged: new Set(Object.keys(notJudged)),
    beginRun: (continues) => {
      bridge.beginRun(continues);
      notes.beginRun();
    },
    failRun: () => notes.failRun(),
    isRunExcused: () => bridge.oddText.isExcuse,
    varyArguments: (isOn) => void (bridge.variety.isOn = isOn),
    blameArguments: (passes) => bridge.variety.blame(passes),
    takeNote: (hasFailed) =>
      [notes.take(hasFailed), bridge.hiddenCauses.takeNote()].filter(Boolean).join(" ") ||
      undefined,
    sharedState: () => notes.sharedState("changeable"),
  });
  const loaded = new Map<string, object>();
  return (file) => {
    if (!loaded.has(file)) {
      screen(bridge, job, file);
      loaded.set(file, loadSubject(bridge, job, file));
    }
    notes.watch(job, file);
    return loaded.get(file)!;
  };
}

/** Runs the job's example tests on each subject. */
export async function runExampleTests(
  job: PythonJob,
  subjects: readonly { name: string; file: string }[],
): Promise<{ tests: TestResult[]; problem?: string }> {
  captureConsole();
  const bridge = await startBridge(job, { maxBytes: MAX_BYTES, print });
  const { py } = bridge;
  bridge.callKataGuest("watch_lost_work");
  const origin = [job.examples ?? "", `test_${job.moduleName}.py`].map((it) => py.text(it));
  const tests: TestResult[] = [];
  try {
    for (const { name: suite, file } of subjects) {
      screen(bridge, job, file);
      loadSubject(bridge, job, file);
      for (const test of py.itemsOf(bridge.callKataGuest("find_tests", ...origin), "list")) {
        const name = py.textOf(bridge.callKataGuest("test_name", test));
        // This entry stays if the test ends the interpreter.
        tests.push({ suite, name, failure: "It was stopped." });
        const outcome = bridge.fromPython(bridge.callKataGuest("run_test", test), JSON_SLOT) as {
          failure?: string;
        } | null;
        tests.pop();
        if (outcome !== null) tests.push({ suite, name, failure: outcome.failure });
      }
    }
    return { tests };
  } catch (error) {
    const { message, stack = message } = error as Error;
    return { tests, problem: /\.py:\d+/.test(stack) ? stack : message };
  }
}

/** Reports and throws if the file has a syntax error, or uses what an attempt must not. */
function screen(bridge: Bridge, { sources, refusesForbiddenUses }: PythonJob, file: string): void {
  const { py } = bridge;
  const found = JSON.parse(
    py.textOf(bridge.callKataGuest("screen", py.text(sources[file] ?? ""), py.text(file))),
  ) as Refusal;
  const refusal = refusesForbiddenUses ? found : { ...found, denials: [] };
  const name = file.split(/[\\/]/).at(-1);
  const [problem] = [
    ...refusal.syntaxErrors.map((it) => `${name}, line ${it.line}: ${it.code}: ${it.message}`),
    ...refusal.denials.map(
      (it) =>
        `${name}, line ${it.line}: ${it.what} is not allowed: ${it.why}. Instead, ${it.instead}.`,
    ),
  ];
  if (problem === undefined) return;
  emit({ t: "refused", refusal });
  throw new Error(problem);
}
