import { spawn, type StdioOptions } from "node:child_process";
import { once } from "node:events";
import type { CliContext } from "../../context.ts";
import { isPlain } from "../../ui/text/marks.ts";
import { rowsOf } from "../../ui/text/rows.ts";

/** The same pager defaults as git's: keep colors, quit if the text fits, and leave it on the screen. */
const PAGER_SETTINGS = { LESS: "FRX", LV: "-c" };
const LESS_OPTIONS = ["-R", "-PsSpace for more, q to quit"];
const STDIO: StdioOptions = ["pipe", "inherit", "inherit"];

/** Prints a text for reading, through a pager if it is longer than the terminal. */
export async function printLong(ctx: CliContext, text: string): Promise<void> {
  const command = pagerFor(text, ctx, process.stdout.rows);
  const isShown =
    command !== undefined && (await runPager(command, ctx.withHints?.(text) ?? text, ctx.env));
  if (!isShown) ctx.stdout.write(text);
}

/**
 * The command that pages a text; undefined if the text is simply printed.
 * @param rows of the terminal, if it has a size
 */
export function pagerFor(
  text: string,
  { env, isTty, columns }: Pick<CliContext, "env" | "isTty" | "columns">,
  rows: number | undefined,
): string | undefined {
  if (!isTty || !rows || isPlain() || env["TERM"] === "dumb") return undefined;
  // The shell's prompt takes the last row.
  if (rowsOf(text.trimEnd(), columns) < rows) return undefined;
  // less cannot draw without TERM, which Windows' own consoles do not set.
  const command = (env["KATA_PAGER"] ?? env["PAGER"] ?? (env["TERM"] ? "less" : "")).trim();
  return command === "" || command === "cat" ? undefined : command;
}

/** Resolves once the user has quit the pager. The result is false if the pager could not start or failed. */
export async function runPager(
  command: string,
  text: string,
  environment: CliContext["env"],
): Promise<boolean> {
  const options = { env: { ...PAGER_SETTINGS, ...environment }, stdio: STDIO };
  // Ignores Ctrl-C, which the pager handles. If kata exited, the pager and the shell would share the terminal.
  const ignore = (): void => {};
  process.on("SIGINT", ignore);
  try {
    // Runs plain `less` without a shell, because a shell would print an error if `less` is missing.
    const pager =
      command === "less"
        ? spawn(command, LESS_OPTIONS, options)
        : spawn(command, { ...options, shell: true });
    // The user may quit before the pager has read everything.
    pager.stdin?.on("error", () => {}).end(text);
    const [code] = (await once(pager, "close")) as [number | null];
    return code === 0 || code === null;
  } catch {
    return false;
  } finally {
    process.off("SIGINT", ignore);
  }
}
