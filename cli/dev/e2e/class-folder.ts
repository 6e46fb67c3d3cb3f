import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse } from "csv-parse/sync";
import { awkwardFolder, type CliRun, runCli } from "./run-cli.ts";
import { TOYS } from "./tally-folder.ts";

/** A teacher's folder, with submissions for the toy katas. */
export class ClassFolder {
  readonly dir: string = awkwardFolder();
  readonly env: Readonly<Record<string, string>> = {
    KATA_ROOT: TOYS,
    XDG_STATE_HOME: join(this.dir, "state-home"),
  };

  constructor(submissions: Readonly<Record<string, string>> = {}) {
    mkdirSync(join(this.dir, "submissions"));
    for (const [path, text] of Object.entries(submissions)) this.write(`submissions/${path}`, text);
  }

  kata(args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<CliRun> {
    return runCli(this.dir, args, { ...this.env, ...env });
  }

  /** Grades `tally`, whether or not this machine has bubblewrap. */
  grade(...options: string[]): Promise<CliRun> {
    return this.kata([...GRADE, ...options]);
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(join(this.dir, path)), { recursive: true });
    writeFileSync(join(this.dir, path), text);
  }

  read(path: string): string {
    return readFileSync(join(this.dir, path), "utf8");
  }

  table(path: string): Record<string, string>[] {
    return parse(this.read(path), { bom: true, columns: true });
  }
}

export const GRADE: readonly string[] =
  "class grade submissions --katas tally --jobs 2 --without-bubblewrap".split(" ");
