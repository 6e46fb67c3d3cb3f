import { rmSync, statSync } from "node:fs";
import { KataError, MAX_BYTES, readInput } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { saveFile } from "./save-file.ts";
import { cannotWrite, writeProblem } from "./write-problem.ts";

/** A zod schema, or a check by hand where a quick command cannot wait for zod to load. */
export interface Schema<State> {
  /** @throws when the value is not a state */
  parse(json: unknown): State;
}

/** The next step for the user, or the error of a file that has its own code. */
type IfDamaged = string | ((why: string) => KataError);

/**
 * What kata stored in a JSON file; undefined only when there is no such file.
 * @throws KataError `state-damaged`, or the one that `ifDamaged` makes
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

/** Like `readState`, for what the next grade writes again: a damaged file counts as none. */
export function readCache<State>(file: string, schema: Schema<State>): State | undefined {
  const read = tryToRead(file, schema);
  return typeof read === "string" ? undefined : read.state;
}

/**
 * For a command that can do without a state: a damaged file costs a warning.
 * @param instead what happens now, to be said in place of the next step
 */
export function warnIfDamaged<State>(
  { stderr }: Pick<CliContext, "stderr">,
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
    // Editors on Windows may add a byte order mark.
    text = readInput(file, MAX_BYTES.state)
      .toString()
      .replace(/^\uFEFF/, "");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === "ENOENT" || code === "ENOTDIR" ? {} : writeProblem(error);
  }
  try {
    return { state: schema.parse(JSON.parse(text)) };
  } catch (error) {
    if (error instanceof SyntaxError) return text.trim() === "" ? "it is empty" : "it is not JSON";
    const field = (error as { issues?: { path: PropertyKey[] }[] }).issues?.[0]?.path.join(".");
    return field ? `its field ${field} is missing or wrong` : "it is not what kata wrote there";
  }
}
