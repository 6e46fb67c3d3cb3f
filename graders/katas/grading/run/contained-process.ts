import { spawn, type ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { constants } from "node:os";
import type { Readable, Writable } from "node:stream";
import { schedulingOf, startDeadline } from "./deadline.ts";
import { watchMemory } from "./memory-watch.ts";
import { clearLayerCache } from "./probe-layers.ts";
import { sandbox } from "./sandbox.ts";
import { workerUser } from "./worker-user.ts";
import type { View } from "./wrap.ts";

const RETAINED_OUTPUT_BYTES = 8_192;
const MAX_RECORD_BYTES = 4 * 1024 * 1024;
/** How long to wait for a dead worker's pipes to close before treating it as ended anyway. */
const CLOSE_GRACE_MS = 500;
/** Windows has no signals: there, a Node that aborts exits with this code. */
const WINDOWS_ABORT_CODE = 134;

export interface ContainedOptions {
  /** Arguments for node: flags, script, script arguments. */
  readonly args: readonly string[];
  /** First line of the private channel; without it the process waits for `begin`. */
  readonly plan?: unknown;
  readonly heapMb: number;
  /** The resident memory limit for the process and its descendants. Defaults to twice the heap. */
  readonly rssMb?: number;
  /** What it may read besides this package and its dependencies. */
  readonly readable: View;
  /** The combined limit for stdout and stderr. */
  readonly outputBytes: number;
  readonly onRecord: (record: unknown) => void;
}

export type EndReason = "exited" | "timed-out" | "output-limit" | "memory-limit" | "aborted";

export interface ProcessEnd {
  readonly reason: EndReason;
  /** Why a timeout may be the machine's fault rather than the code's. */
  readonly doubt?: "estimated" | "starved";
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The start of its output. */
  readonly output: string;
}

const SIGNALS = Object.entries(constants.signals) as [NodeJS.Signals, number][];

const liveProcesses = new Set<ContainedProcess>();
process.on("exit", () => {
  for (const contained of liveProcesses) contained.kill("aborted");
});

/** Every worker's flags. A subject may use Buffer, whose memory Node would otherwise not clear. */
export function nodeFlags(heapMb: number): string[] {
  return [`--max-old-space-size=${heapMb}`, "--no-warnings", "--zero-fill-buffers"];
}

/**
 * A node process in its own process group, with a cleared environment, limits on heap, memory and
 * output, a resettable deadline, and a private channel on fd 4. It runs inside every sandbox layer
 * that this machine supports. Each record on the channel carries a nonce that only the worker's
 * trusted code has read.
 */
export class ContainedProcess {
  readonly child: ChildProcess;
  readonly ended: Promise<ProcessEnd>;
  readonly #options: ContainedOptions;
  readonly #nonce = randomBytes(16).toString("hex");
  readonly #turnsSignalsIntoCodes: boolean;
  readonly #stopMemoryWatch: () => void;
  #hasSentRecord = false;
  #killedFor: EndReason | undefined;
  #doubt: ProcessEnd["doubt"];
  #cancelDeadline: (() => void) | undefined;
  #output = "";
  #outputTail = "";
  #outputBytes = 0;
  #pending = "";

  constructor(options: ContainedOptions) {
    this.#options = options;
    const { heapMb, rssMb = 2 * heapMb, readable } = options;
    const nodeArgs = [...nodeFlags(heapMb), ...options.args];
    // Twice the resident limit, because not all allocated memory is ever touched.
    const line = sandbox({ args: nodeArgs, readable, dataMb: 2 * rssMb });
    this.#turnsSignalsIntoCodes = line.turnsSignalsIntoCodes;
    this.child = spawn(line.command, line.args, {
      stdio: ["ignore", "pipe", "pipe", "ignore", "pipe"],
      // On Windows a detached child gets a console window, and outlives its parent.
      detached: process.platform !== "win32",
      windowsHide: true,
      ...workerUser(),
      cwd: line.cwd,
      // A sandbox without /etc has no time zone, so every worker uses UTC.
      env: { NODE_ENV: "test", TZ: "UTC" },
    });
    this.#stopMemoryWatch = watchMemory(this.child.pid, rssMb, () => this.kill("memory-limit"));
    liveProcesses.add(this);
    this.ended = this.#watch();
    const channel = this.child.stdio[4] as Readable & Writable;
    channel.on("error", () => {}); // A worker that dies early closes it; `ended` reports that.
    channel.setEncoding("utf8");
    channel.on("data", (text: string) => this.#read(text));
    if (options.plan !== undefined) this.begin(options.plan);
    this.child.stdout?.on("data", (chunk: Buffer) => this.#count(chunk));
    this.child.stderr?.on("data", (chunk: Buffer) => this.#count(chunk));
  }

  /** Sends the plan to a process that was started without one. Call it only once. */
  begin(plan: unknown): void {
    const channel = this.child.stdio[4] as Readable & Writable;
    channel.write(`${this.#nonce} ${JSON.stringify(plan)}\n`);
  }

  /** Kills the group after another `ms` of runnable time. Replaces any earlier deadline. */
  deadline(ms: number): void {
    this.#cancelDeadline?.();
    if (!liveProcesses.has(this)) return;
    this.#cancelDeadline = startDeadline(ms, schedulingOf(this.child.pid), (how) => {
      if (how !== "measured") this.#doubt = how;
      this.kill("timed-out");
    });
  }

  /** Kills the whole group immediately. The first reason given is the one reported. */
  kill(reason: EndReason): void {
    if (this.child.exitCode === null && this.child.signalCode === null) {
      this.#killedFor ??= reason;
    }
    this.#killGroup();
  }

  #killGroup(): void {
    const { pid } = this.child;
    if (pid === undefined) return;
    try {
      process.kill(-pid, "SIGKILL");
    } catch {
      // The group is already gone, or this is Windows, which has no process groups.
      this.child.kill("SIGKILL");
    }
  }

  #watch(): Promise<ProcessEnd> {
    return new Promise((resolve) => {
      const finish = (exitCode: number | null, exitSignal: NodeJS.Signals | null): void => {
        this.#cancelDeadline?.();
        this.#stopMemoryWatch();
        liveProcesses.delete(this);
        const { code, signal } = this.#readExit(exitCode, exitSignal);
        if (this.#failedToStart()) clearLayerCache();
        const reason =
          this.#killedFor ?? (this.#ranOutOfMemory(code, signal) ? "memory-limit" : "exited");
        const doubt = reason === "timed-out" ? this.#doubt : undefined;
        resolve({ reason, ...(doubt && { doubt }), code, signal, output: this.#output });
      };
      this.child.on("error", (error) => {
        this.#output += String(error);
        finish(null, null);
      });
      this.child.once("exit", (code, signal) => {
        // Whatever the worker started dies with it.
        this.#killGroup();
        const grace = setTimeout(() => finish(code, signal), CLOSE_GRACE_MS);
        this.child.once("close", () => {
          clearTimeout(grace);
          finish(code, signal);
        });
      });
    });
  }

  /** A wrapper reports that its child was killed by signal n as exit code 128 + n. */
  #readExit(
    code: number | null,
    signal: NodeJS.Signals | null,
  ): Pick<ProcessEnd, "code" | "signal"> {
    if (!this.#turnsSignalsIntoCodes || code === null) return { code, signal };
    const fatalSignal = SIGNALS.find(([, number]) => number === code - 128)?.[0];
    return fatalSignal === undefined ? { code, signal } : { code: null, signal: fatalSignal };
  }

  /** Whether a sandbox layer that passed its probe has now failed. */
  #failedToStart(): boolean {
    return !this.#hasSentRecord && /^(bwrap|prlimit|setpriv): /.test(this.#output);
  }

  #ranOutOfMemory(code: number | null, signal: NodeJS.Signals | null): boolean {
    const hasAborted = signal === "SIGABRT" || signal === "SIGTRAP" || code === WINDOWS_ABORT_CODE;
    return hasAborted && /heap|memory/i.test(this.#outputTail);
  }

  #count(chunk: Buffer): void {
    this.#outputBytes += chunk.length;
    this.#outputTail = (this.#outputTail + chunk.toString("utf8")).slice(-RETAINED_OUTPUT_BYTES);
    const remaining = RETAINED_OUTPUT_BYTES - this.#output.length;
    if (remaining > 0) this.#output += chunk.toString("utf8").slice(0, remaining);
    if (this.#outputBytes > this.#options.outputBytes) this.kill("output-limit");
  }

  #read(text: string): void {
    this.#pending += text;
    const lines = this.#pending.split("\n");
    this.#pending = lines.pop() ?? "";
    if (this.#pending.length > MAX_RECORD_BYTES) this.kill("output-limit");
    for (const line of lines) {
      // A line without the nonce was not written by the harness.
      if (!line.startsWith(`${this.#nonce} `)) continue;
      this.#hasSentRecord = true;
      this.#options.onRecord(JSON.parse(line.slice(this.#nonce.length + 1)));
    }
  }
}
