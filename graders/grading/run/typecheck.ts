import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { ATTEMPT_GLOBALS, BUILT } from "../../content/catalog/paths.ts";
import { valueExports } from "../../content/catalog/stub-exports.ts";
import { makeScratchFolder, removeScratchFolder } from "../../content/files/scratch-folder.ts";
import type { TypeProblem } from "../../content/model/grade-report.ts";
import { runCompiler } from "./run-compiler.ts";

/** Attempts are checked with plain `strict`. Our stricter settings are not part of the exam. */
const COMPILER_OPTIONS = {
  strict: true,
  target: "es2023",
  lib: ["es2023"],
  types: [],
  module: "esnext",
  moduleResolution: "bundler",
  moduleDetection: "force",
  allowImportingTsExtensions: true,
  noEmit: true,
  skipLibCheck: true,
  paths: { "kata/kit": [BUILT.kitTypes] },
};

export interface TypeCheck {
  readonly problems: readonly TypeProblem[];
  /** Names of the stub that the attempt does not export. */
  readonly missing: readonly string[];
}

/** Checks that a module compiles and that each of its exports matches the stub's. */
export async function typecheck(
  file: string,
  stub: string,
  signal?: AbortSignal,
): Promise<TypeCheck> {
  const checked = await typecheckEach([file], stub, signal);
  return checked.get(file) ?? { problems: [], missing: [] };
}

/** Checks several modules against one stub in one compiler run. Each is checked independently. */
export async function typecheckEach(
  modules: readonly string[],
  stub: string,
  signal?: AbortSignal,
): Promise<ReadonlyMap<string, TypeCheck>> {
  const dir = makeScratchFolder("types");
  try {
    const names = valueExports(readFileSync(stub, "utf8"));
    const subjects = modules.map((file, index) => {
      return { file, conformance: join(dir, `conformance-${index}.ts`) };
    });
    for (const { file, conformance } of subjects) {
      writeFileSync(conformance, conformanceModule(file, stub, names));
    }
    const project = join(dir, "tsconfig.json");
    const files = [...subjects.map(({ conformance }) => conformance), ATTEMPT_GLOBALS];
    writeFileSync(project, JSON.stringify({ compilerOptions: COMPILER_OPTIONS, files }));
    const end = await runCompiler(["--project", project, "--pretty", "false"], dir, signal);
    const others = new Set([...modules, ...subjects.map(({ conformance }) => conformance)]);
    return new Map(
      subjects.map(({ file, conformance }) => {
        if ("exceeded" in end) return [file, tooComplex(file, end.exceeded)];
        return [file, readProblems(end.output, { file, conformance, names, dir, others })];
      }),
    );
  } finally {
    removeScratchFolder(dir);
  }
}

function tooComplex(file: string, limit: string): TypeCheck {
  const message = `The type check was stopped at its limit of ${limit}. Simplify deeply nested or recursive types.`;
  return { problems: [{ file, line: 1, column: 1, code: "TS", message }], missing: [] };
}

/** Lines 1 and 2 are imports; line 3 + i checks the i-th name. */
function conformanceModule(file: string, stub: string, names: readonly string[]): string {
  return [
    `import type * as Stub from ${JSON.stringify(stub)};`,
    `import * as Attempt from ${JSON.stringify(file)};`,
    ...names.map((name) => `Attempt.${name} satisfies typeof Stub.${name};`),
  ].join("\n");
}

function readProblems(
  output: string,
  where: {
    file: string;
    conformance: string;
    names: readonly string[];
    dir: string;
    /** All files checked in the same run. Errors in another subject's files are skipped. */
    others: ReadonlySet<string>;
  },
): TypeCheck {
  const problems: TypeProblem[] = [];
  const missing: string[] = [];
  for (const message of splitMessages(output)) {
    const match = /^(.+?)\((\d+),(\d+)\): error (TS\d+): ([\s\S]*)$/.exec(message);
    if (!match) {
      if (/error TS\d+/.test(message)) {
        problems.push({ file: where.file, line: 1, column: 1, code: "TS", message });
      }
      continue;
    }
    const [, path = "", line = "1", column = "1", code = "", text = ""] = match;
    const source = resolve(where.dir, path);
    if (where.others.has(source) && source !== where.file && source !== where.conformance) continue;
    if (source !== where.conformance) {
      problems.push({
        file: source,
        line: Number(line),
        column: Number(column),
        code,
        message: text,
      });
      continue;
    }
    const name = where.names[Number(line) - 3];
    if (name === undefined) continue; // Errors on the import lines duplicate the attempt's own.
    if (code === "TS2339" || code === "TS2551" || code === "TS2724") missing.push(name);
    else {
      const position = exportPosition(where.file, name);
      const message = `${name} does not fit the stub: ${innermost(text)}`;
      problems.push({ file: where.file, ...position, code, message });
    }
  }
  return { problems, missing };
}

/**
 * The end of a nested error names the member and both types; its start names whole classes.
 */
function innermost(text: string): string {
  const reasons = text
    .split("\n")
    .map((line) => line.trim().replaceAll(/import\("[^"]*"\)\./g, ""));
  return reasons.slice(-4).join(" ");
}

/** A message continues on the indented lines below it. */
function splitMessages(output: string): string[] {
  return output
    .replaceAll("\r\n", "\n")
    .split(/\n(?!\s)/)
    .map((message) => message.trimEnd())
    .filter((message) => message !== "");
}

function exportPosition(file: string, name: string): { line: number; column: number } {
  const lines = readFileSync(file, "utf8").split("\n");
  const index = lines.findIndex((line) =>
    new RegExp(`\\b(class|function|const)\\s+${name}\\b`).test(line),
  );
  return { line: Math.max(0, index) + 1, column: 1 };
}
