import { rmSync, statSync } from "node:fs";
import type { Context } from "../model/context.ts";
import { decodeText } from "../model/decode-text.ts";
import { MAX_BYTES } from "../model/input-limits.ts";
import { KataError } from "../model/kata-error.ts";
import { cannotWrite, describeFileError } from "./describe-file-error.ts";
import { readInput } from "./read-input.ts";
import { saveFile } from "./save-file.ts";

/** A zod schema, or a handwritten check for commands that cannot afford to load zod. */
export interface Schema<State> {
  /** @throws if the value is invalid */
  parse(json: unknown): State;
}

/** The next step to suggest, or an error factory for a file that has its own error code. */
type IfDamaged = string | ((why: string) => KataError);

/**
 * Reads a JSON state file; undefined only if it does not exist.
 * @throws KataError `state-damaged`, or the error from `ifDamaged`
 */
export function readState<State>(
  file: string,
  schema: Schema<State>,
  ifDamaged: IfDamaged,
): State | undefined {
  const read = tryToRead(file, schema);
  if (typeof read !== "string") return read.state;
  throw typeof ifDamaged === "string"
    ? new KataError("state-damaged", { file, why: read, next: ifDamaged })
    : ifDamaged(read);
}

/** Like `readState`, for files that will be rewritten anyway: a damaged file counts as missing. */
export function readCache<State>(file: string, schema: Schema<State>): State | undefined {
  const read = tryToRead(file, schema);
  return typeof read === "string" ? undefined : read.state;
}

/**
 * For commands that can continue without the state: a damaged file only causes a warning.
 * @param instead what happens now; printed instead of the error's hint
 */
export function warnIfDamaged<State>(
  { stderr }: Pick<Context, "stderr">,
  read: () => State,
  instead?: string,
): State | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof KataError)) throw error;
    stderr.write(`Warning: ${error.message}\n${instead ?? error.hint}\n`);
    return undefined;
  }
}

/** @throws KataError `cannot-write` */
export function writeState(file: string, state: object): void {
  saveFile(file, `${JSON.stringify(state)}\n`);
}

/** @throws KataError `cannot-write` */
export function removeState(file: string): void {
  try {
    rmSync(file, { force: true, recursive: true });
  } catch (error) {
    throw cannotWrite(file, error);
  }
}

/** The state, or why it cannot be read. */
function tryToRead<State>(file: string, schema: Schema<State>): { state?: State } | string {
  let text: string;
  try {
    if (!statSync(file).isFile()) return "it is not a file";
    text = decodeText(readInput(file, MAX_BYTES.state));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === "ENOENT" || code === "ENOTDIR" ? {} : describeFileError(error);
  }
  try {
    return { state: schema.parse(JSON.parse(text)) };
  } catch (error) {
    if (error instanceof SyntaxError) return text.trim() === "" ? "it is empty" : "it is not JSON";
    const field = (error as { issues?: { path: PropertyKey[] }[] }).issues?.[0]?.path.join(".");
    return field ? `its field ${field} is missing or wrong` : "it is not what kata wrote there";
  }
}
