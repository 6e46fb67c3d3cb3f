import { ERRORS, type ErrorCode } from "./error-table.ts";
import type { ExitCode } from "./exit-code.ts";

/** An error with a code, an exit code and a message for the user. A verdict is never an error. */
export class KataError extends Error {
  override readonly name = "KataError";
  readonly code: ErrorCode;
  readonly exit: ExitCode;
  /** What the user can type next. */
  hint: string;

  constructor(code: ErrorCode, params: Readonly<Record<string, string>> = {}, cause?: unknown) {
    const entry = ERRORS[code];
    super(fill(entry.title, params), { cause });
    this.code = code;
    this.exit = entry.exit;
    this.hint = fill(entry.hint, params);
  }

  /** For a front end that knows a better next step than the table's. */
  prependHint(advice: string): void {
    this.hint = `${advice}\n${this.hint}`;
  }
}

function fill(text: string, params: Readonly<Record<string, string>>): string {
  return text.replace(/\{(\w+)\}/g, (_, name: string) => params[name] ?? "");
}
