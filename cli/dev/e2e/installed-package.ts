import { execFile, type ExecFileOptions } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import type { Readable } from "node:stream";
import { promisify } from "node:util";

export const NODE: string = process.execPath;
/** npm and kata start the first `node` on the PATH. */
export const PATH: string = [dirname(NODE), process.env["PATH"]].join(delimiter);

export function run(
  program: string,
  args: string[],
  options: ExecFileOptions = {},
): Promise<Omit<Run, "code">> {
  const env = { ...process.env, PATH };
  return promisify(execFile)(program, args, { env, ...options, encoding: "utf8" });
}

export async function sizeMb(folder: string): Promise<number> {
  const { stdout } = await run("du", ["-sk", folder]);
  return Number.parseInt(stdout) / 1024;
}

/** The package as a new user gets it: packed, installed globally, used in an empty folder. */
export const prefix: string = mkdtempSync(join(tmpdir(), "kata-global-"));
export const bin: string = join(prefix, "bin", "kata");
export const installed: string = join(prefix, "lib", "node_modules", "kata");
export const offline = {
  npm_config_offline: "true",
  HTTPS_PROXY: "http://127.0.0.1:9",
  HTTP_PROXY: "http://127.0.0.1:9",
};

export interface Run {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

export function kata(cwd: string, ...args: string[]): Promise<Run> {
  const { HOME = "" } = process.env;
  return run(bin, args, { cwd, env: { PATH, HOME, ...offline } }).then(
    (done) => ({ ...done, code: 0 }),
    ({ stdout, stderr, code }: Run) => ({ stdout, stderr, code }),
  );
}

/** The arguments of each `kata` command in the installed README: in code spans, after a prompt, and in quoted output. */
export function readmeCommands(): string[] {
  const readme = readFileSync(join(installed, "README.md"), "utf8");
  return readme.match(/(?<=(?:`|^\$ |^\w[\w ]*: +)kata )[^`\n]+/gm) ?? [];
}

export async function printedAddress(output: Readable): Promise<string> {
  let text = "";
  for await (const chunk of output.iterator({ destroyOnReturn: false })) {
    const [address] = /http:\/\/127\.0\.0\.1:\d+(?=\D)/.exec((text += chunk)) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error(`no address in: ${text}`);
}
