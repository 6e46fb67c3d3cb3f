import { canonicalPath, PACKAGE_ROOT } from "../graders/files/index.ts";
import type { Context, Output } from "../graders/model/index.ts";

/** Everything that a command needs from its environment, read once. */
export interface CliContext extends Context {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdout: Output;
  /** Whether stdout is a terminal. */
  readonly isTty: boolean;
  /** Whether stderr is a terminal, so that progress can be shown there. */
  readonly stderrIsTty: boolean;
  /** Columns of the terminal; 80 when there is none. */
  readonly columns: number;
  readonly color: boolean;
  /** What `stdout` does to the commands in a text, for output that takes another way to the screen. */
  readonly withHints?: (text: string) => string;
  /** Set in the static site, which reaches no folder of the machine. */
  readonly inBrowser?: true;
}

const DEFAULT_COLUMNS = 80;
const MIN_COLUMNS = 20;

export function createContext(from: NodeJS.Process): CliContext {
  const { env, stdout, stderr } = from;
  const isTty = stdout.isTTY === true;
  return {
    cwd: canonicalPath(from.cwd()),
    env,
    stdout,
    stderr,
    isTty,
    stderrIsTty: stderr.isTTY === true,
    columns: readColumns(stdout.columns ?? stderr.columns, env["COLUMNS"]),
    color: wantsColor(env, isTty),
    now: () => new Date(),
    // This package, or a collection of your own.
    root: canonicalPath(env["KATA_ROOT"] ?? PACKAGE_ROOT),
    // Known once the command line is parsed.
    packs: [],
  };
}

/** NO_COLOR (no-color.org) beats the terminal, FORCE_COLOR beats both. */
export function wantsColor(env: CliContext["env"], isTty: boolean): boolean {
  const forced = env["FORCE_COLOR"];
  if (forced !== undefined && forced !== "") return forced !== "0" && forced !== "false";
  if (env["NO_COLOR"] !== undefined && env["NO_COLOR"] !== "") return false;
  return isTty && env["TERM"] !== "dumb";
}

// In `kata show x | less`, only stderr is a terminal. A terminal without a size reports 0.
function readColumns(terminal: number | undefined, variable: string | undefined): number {
  const columns = terminal || Number.parseInt(variable ?? "", 10) || DEFAULT_COLUMNS;
  return Math.max(MIN_COLUMNS, columns);
}
