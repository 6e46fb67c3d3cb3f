import { isAbsolute } from "node:path";
import type { InlineConfig, Plugin } from "vite";
import type { Vitest } from "vitest/node";
import { BUILT, PACKAGE_ROOT, packFolders } from "../../content/catalog/paths.ts";
import { isInside } from "../../content/files/canonical-path.ts";
import { makeScratchFolder, removeScratchFolder } from "../../content/files/scratch-folder.ts";
import type { Kata } from "../../content/model/kata.ts";
import type { ContainedProcess } from "./contained-process.ts";
import { moduleFence } from "./module-fence.ts";
import { poolWorker } from "./pool-worker.ts";
import { replacedSource } from "./replaced-source.ts";
import { servedModules } from "./served-modules.ts";
import { testResults, type TestResult } from "./test-results.ts";

const SIGNALS: NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];

/**
 * Serves the modules of one spec and its subjects to the contained processes that run them. It can
 * serve several processes in sequence, and reads and transforms unchanged files only once.
 */
export class SpecHost {
  readonly #vitest: Vitest;
  readonly #specFile: string;
  readonly #cacheDir: string;
  readonly #turn: Turn;
  #isSpent = false;

  private constructor(vitest: Vitest, specFile: string, cacheDir: string, turn: Turn) {
    this.#vitest = vitest;
    this.#specFile = specFile;
    this.#cacheDir = cacheDir;
    this.#turn = turn;
  }

  /** Files in `replaced` are served with the given text instead. */
  static async open(
    kata: Pick<Kata, "root" | "paths">,
    subjectFiles: readonly string[],
    replaced: ReadonlyMap<string, string> = new Map(),
  ): Promise<SpecHost> {
    const cacheDir = makeScratchFolder("vite");
    const turn: Turn = {};
    try {
      // Imported lazily, so that the worker boots while vitest loads.
      const { createVitest } = await import("vitest/node");
      const removeNewListeners = rememberListeners();
      const creating = createVitest(
        "test",
        {
          config: false,
          root: PACKAGE_ROOT,
          watch: false,
          include: [kata.paths.spec],
          reporters: [{}],
          pool: { name: "kata", createPoolWorker: () => poolWorker(workerOf(turn)) },
          maxWorkers: 1,
          css: false,
          api: false,
          cache: false,
          dangerouslyIgnoreUnhandledErrors: true,
          disableConsoleIntercept: true,
          // A worker checks for snapshots, so their path must be one that it may read.
          resolveSnapshotPath: () => `${BUILT.specWorker}.snap`,
          server: { deps: servedModules([PACKAGE_ROOT, kata.root].flatMap(packFolders)) },
        },
        viteConfig(cacheDir, [moduleFence(kata, subjectFiles), replacedSource(replaced)]),
      );
      // vitest adds its signal listeners immediately, and a signal may arrive while it is starting.
      removeNewListeners();
      return new SpecHost(await creating, kata.paths.spec, cacheDir, turn);
    } catch (error) {
      removeScratchFolder(cacheDir);
      throw error;
    }
  }

  /**
   * Whether a process exited before vitest was done with it. vitest may then wait for it forever,
   * blocking every later run.
   */
  get isSpent(): boolean {
    return this.#isSpent;
  }

  /**
   * Runs the spec in a process that has already started. Resolves when vitest is done or the
   * process exits, whichever comes first, with the spec's load error, if any.
   */
  async run(worker: ContainedProcess): Promise<string | undefined> {
    const vitest = this.#vitest;
    this.#turn.worker = worker;
    const known = vitest.state.getUnhandledErrors().length;
    const specification = vitest.getRootProject().createSpecification(this.#specFile);
    const done = vitest.runTestSpecifications([specification], true).then(
      () => true,
      () => false,
    );
    const isDone = await Promise.race([done, worker.ended.then(() => false)]);
    if (!isDone) this.#isSpent = true;
    const [problem] = [
      ...vitest.state.getFiles().flatMap(({ result }) => result?.errors ?? []),
      ...(vitest.state.getUnhandledErrors().slice(known) as { message?: string }[]),
    ];
    if (problem !== undefined) this.#isSpent = true;
    return problem?.message;
  }

  /** vitest's results for the last run. A spec's verdicts use the private channel instead. */
  get tests(): TestResult[] {
    return this.#vitest.state.getFiles().flatMap(({ tasks }) => testResults(tasks));
  }

  /** Invalidates the cached modules under a folder, so that they are read again. */
  forgetBelow(folder: string): void {
    const { vite } = this.#vitest.getRootProject();
    for (const { moduleGraph } of Object.values(vite.environments)) {
      for (const [file, modules] of moduleGraph.fileToModulesMap) {
        if (!isAbsolute(file) || !isInside(folder, file)) continue;
        for (const module of modules) moduleGraph.invalidateModule(module);
      }
    }
  }

  async close(): Promise<void> {
    // vitest keeps waiting for a worker that was killed mid-run, so do not wait long for vitest.
    await Promise.race([this.#vitest.close().catch(() => undefined), pause(200)]);
    removeScratchFolder(this.#cacheDir);
  }
}

/** The process that is currently being served. */
interface Turn {
  worker?: ContainedProcess;
}

function workerOf({ worker }: Turn): ContainedProcess {
  if (worker === undefined) throw new Error("no process runs the spec");
  return worker;
}

function viteConfig(cacheDir: string, plugins: Plugin[]): InlineConfig {
  return {
    plugins,
    configFile: false,
    logLevel: "silent",
    cacheDir,
    resolve: {
      alias: [
        { find: "kata/kit", replacement: BUILT.kit },
        { find: "kata/harness/async", replacement: BUILT.async },
        { find: "kata/harness/check", replacement: BUILT.check },
        { find: "kata/harness", replacement: BUILT.harness },
      ],
    },
    server: { watch: null, hmr: false, ws: false, middlewareMode: true },
  };
}

/**
 * vitest exits the process on a signal, but the caller must decide so that a grade ends cleanly.
 * The returned function removes the signal listeners added since this call.
 */
function rememberListeners(): () => void {
  const before = new Map(SIGNALS.map((signal) => [signal, process.listeners(signal)]));
  return () => {
    for (const [signal, listeners] of before) {
      for (const added of process.listeners(signal)) {
        if (!listeners.includes(added)) process.removeListener(signal, added);
      }
    }
  };
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
