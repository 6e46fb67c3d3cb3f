import { existsSync, statSync } from "node:fs";
import { dirname, isAbsolute, resolve } from "node:path";
import type { ESTree } from "rolldown/utils";
import { canonicalPath, isInside, pathBelow } from "../../catalog/canonical-path.ts";
import { adviceOnModule, type Advice, type Found } from "./names.ts";
import { isErased, type Node, type Program } from "./syntax.ts";

/** What a file takes from elsewhere. */
export interface Imports {
  readonly denied: readonly Found[];
  /** Own files, by their real path, to be checked as well. */
  readonly files: readonly string[];
}

/** Endings that a loader may add to a name without one, prefer to `.ts`, or put in place of `.mjs`. */
const OTHER_ENDINGS = [".mjs", ".js", ".mts", ".jsx", ".tsx", ".json", ".cjs", ".cts"];

const OWN_FILES = "only your own files and kata/kit are available during grading";
const OUTSIDE: Advice = {
  why: OWN_FILES,
  instead: "move the file into your folder, or write import type if you need only types",
};
const UNCLEAR: Advice = {
  why: "it may be loaded as another file",
  instead: "use the full name of a .ts file",
};

const TEST_API = ["describe", "expect", "it", "test"];
const BEYOND_TESTS = {
  what: "this import from vitest",
  why: "parts of vitest can load any module",
  instead: `import only ${TEST_API.join(", ")}`,
};

/** What the code in a folder may take from elsewhere. */
export interface Reach {
  /** The folder, by its real path: what lies in it is its own. */
  readonly folder: string;
  /** Names of modules. */
  readonly modules: readonly string[];
}

/** Looks at every import of a file (by its real path). */
export function readImports(program: Program, file: string, { folder, modules }: Reach): Imports {
  const denied: Found[] = [];
  const files: string[] = [];
  for (const statement of program.body) {
    const source = sourceOf(statement);
    if (!source) continue;
    if (modules.includes(source.value)) {
      if (source.value === "vitest" && !importsOnly(statement, TEST_API))
        denied.push({ at: source, ...BEYOND_TESTS });
      continue;
    }
    const found = find(source.value, dirname(file), folder);
    if (typeof found === "string") files.push(found);
    else if (found) {
      denied.push({ at: source, what: `${verb(statement)} "${source.value}"`, ...found });
    }
  }
  return { denied, files };
}

/** The files from which a file takes only types. They never run, but the compiler reads them. */
export function typeOnlyFiles(program: Program, file: string): string[] {
  return program.body.flatMap((statement) => {
    const source = "source" in statement && isErased(statement) ? statement.source?.value : "";
    if (!source?.startsWith(".")) return [];
    const found = pick(resolve(dirname(file), source));
    return typeof found === "string" ? canonicalPath(found) : [];
  });
}

/**
 * Where a statement loads code from. `import { type A }` counts: with `verbatimModuleSyntax` in a
 * tsconfig.json beside the attempt, the module behind it is loaded for nothing.
 */
function sourceOf(statement: Node): ESTree.StringLiteral | undefined {
  const isOne =
    statement.type === "ImportDeclaration" ||
    statement.type === "ExportNamedDeclaration" ||
    statement.type === "ExportAllDeclaration";
  if (!isOne || isErased(statement)) return undefined;
  return statement.source ?? undefined;
}

function importsOnly(statement: Node, names: readonly string[]): boolean {
  return (
    statement.type === "ImportDeclaration" &&
    statement.specifiers.every(
      (it) =>
        it.type === "ImportSpecifier" &&
        it.imported.type === "Identifier" &&
        names.includes(it.imported.name),
    )
  );
}

function verb(statement: Node): string {
  return statement.type === "ImportDeclaration" ? "import" : "export … from";
}

/** The real path of an own file; advice if it is none; undefined if there is nothing there. */
function find(specifier: string, from: string, folder: string): string | Advice | undefined {
  if (isAbsolute(specifier) || specifier.startsWith("file:")) return OUTSIDE;
  if (!/^\.\.?(\/|$)/.test(specifier)) return adviceOnModule(specifier);
  // A loader reads more than a path into these: `./a.ts?raw`, `./%2e%2e/a.ts`.
  if (/[?#%\\\0]/.test(specifier)) return UNCLEAR;
  const path = resolve(from, specifier);
  if (pathBelow(folder, path) === undefined) return OUTSIDE;
  const found = pick(path);
  if (typeof found !== "string") return found;
  const real = canonicalPath(found);
  if (!isInside(folder, real)) return OUTSIDE;
  return real.endsWith(".ts") ? real : UNCLEAR;
}

/** Only where every loader agrees on the file, and the compiler with them. */
function pick(path: string): string | Advice | undefined {
  if (isFile(path)) return path.endsWith(".ts") ? path : UNCLEAR;
  // `./a.js` is read as `./a.ts` when only that is there.
  const stems = new Set([path, path.replace(/\.[cm]?jsx?$/, "")]);
  const others = [...stems].flatMap((stem) => OTHER_ENDINGS.map((ending) => stem + ending));
  const own = [...stems].map((stem) => `${stem}.ts`).filter(isFile);
  if (others.some((other) => existsSync(other)) || own.length > 1) return UNCLEAR;
  // A folder without a file of its name: what is loaded from it is up to the loader.
  return own[0] ?? (existsSync(path) ? UNCLEAR : undefined);
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
