import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type ESTree, parseSync, transformSync } from "rolldown/utils";
import { declaredNames, statementText } from "./statement-text.ts";

/** Where an imported or re-exported name comes from. */
interface Source {
  readonly from: string;
  /** `*` means every export. */
  readonly name: string;
}

interface Statement {
  readonly digest: string;
  readonly uses: ReadonlySet<string>;
}

interface Module {
  /** Modules imported only for their side effects. */
  readonly runs: readonly string[];
  /** Declarations, by each name they declare. */
  readonly declared: ReadonlyMap<string, Statement>;
  /** Statements that declare nothing. They run when the module loads. */
  readonly running: readonly Statement[];
  readonly imported: ReadonlyMap<string, Source>;
  /** Keyed by exported name. */
  readonly exported: ReadonlyMap<string, Source>;
  readonly allFrom: readonly string[];
}

/** Maps module specifiers to files: `kata/harness` may resolve to this build or to another one. */
export type Aliases = Readonly<Record<string, string>>;

/**
 * The sorted digests of every top-level statement that the entry modules use. Neither the file that
 * a statement is in nor its position matters. Packages are identified by name and not read.
 */
export function loadedCode(entries: readonly string[], aliases: Aliases): string[] {
  const digests = new Set<string>();
  const reached = new Set<string>();
  const resolve = (file: string, from: string): string | undefined =>
    aliases[from] ?? (from.startsWith(".") ? join(dirname(file), from) : undefined);

  const load = (file: string): Module => {
    const module = readModule(file);
    if (reached.has(file)) return module;
    reached.add(file);
    for (const statement of module.running) take(file, module, statement);
    for (const from of module.runs) follow(file, { from, name: "*" });
    return module;
  };
  const take = (file: string, module: Module, { digest, uses }: Statement): void => {
    digests.add(digest);
    for (const name of uses) reach(file, module, name);
  };
  /** Follows a name used in a module to its declaration. */
  const reach = (file: string, module: Module, name: string): void => {
    const key = `${file} ${name}`;
    if (reached.has(key)) return;
    reached.add(key);
    const statement = module.declared.get(name);
    if (statement !== undefined) return take(file, module, statement);
    const source = module.imported.get(name);
    if (source !== undefined) follow(file, source);
  };
  const follow = (file: string, { from, name }: Source): void => {
    const target = from === "" ? file : resolve(file, from);
    if (target !== undefined) reachExport(target, name);
  };
  const reachExport = (file: string, name: string): boolean => {
    const module = load(file);
    if (name === "*") {
      for (const each of module.exported.keys()) reachExport(file, each);
      for (const from of module.allFrom) follow(file, { from, name });
      return true;
    }
    const source = module.exported.get(name);
    if (source === undefined) {
      return module.allFrom.some((from) => {
        const target = resolve(file, from);
        return target !== undefined && reachExport(target, name);
      });
    }
    if (source.from === "") reach(file, module, source.name);
    else follow(file, source);
    return true;
  };

  for (const entry of entries) reachExport(entry, "*");
  return [...digests].sort();
}

const modules = new Map<string, Module>();

/** Cached, because the harness is the same for every kata. */
function readModule(file: string): Module {
  let module = modules.get(file);
  if (module === undefined) {
    module = parseModule(file);
    modules.set(file, module);
  }
  return module;
}

function parseModule(file: string): Module {
  const source = readFileSync(file, "utf8");
  // Ignore tsconfig.json: a clone has ours, but an installed package has none or someone else's.
  const code = file.endsWith(".ts")
    ? transformSync(file, source, { tsconfig: false }).code
    : source;
  const { program } = parseSync("module.js", code, { preserveParens: false });
  const runs: string[] = [];
  const imported = new Map<string, Source>();
  const exported = new Map<string, Source>();
  const allFrom: string[] = [];
  const statements: ESTree.Node[] = [];
  for (const node of program.body) {
    if (node.type === "ImportDeclaration") {
      if (node.specifiers.length === 0) runs.push(node.source.value);
      for (const specifier of node.specifiers) {
        imported.set(specifier.local.name, {
          from: node.source.value,
          name: importedName(specifier),
        });
      }
    } else if (node.type === "ExportAllDeclaration") {
      const from = node.source.value;
      if (node.exported === null) allFrom.push(from);
      else exported.set(nameOf(node.exported), { from, name: "*" });
    } else if (node.type === "ExportDefaultDeclaration") {
      statements.push(node.declaration);
      exported.set("default", { from: "", name: declaredNames(node.declaration)[0] ?? "" });
    } else if (node.type === "ExportNamedDeclaration") {
      const from = node.source?.value ?? "";
      for (const { local, exported: as } of node.specifiers) {
        exported.set(nameOf(as), { from, name: nameOf(local) });
      }
      if (node.declaration === null) continue;
      statements.push(node.declaration);
      for (const name of declaredNames(node.declaration)) exported.set(name, { from: "", name });
    } else statements.push(node);
  }
  const declared = new Map<string, Statement>();
  const running: Statement[] = [];
  for (const node of statements) {
    const { text, uses } = statementText(node, (name) => originalName(name, imported.get(name)));
    const statement = { digest: createHash("sha256").update(text).digest("hex"), uses };
    const names = declaredNames(node);
    for (const name of names) declared.set(name, statement);
    if (names.length === 0) running.push(statement);
  }
  return { runs, declared, running, imported, exported, allFrom };
}

/** The name that a binding is exported under, prefixed with its package if it comes from one. */
function originalName(local: string, source: Source | undefined): string {
  if (source === undefined) return local;
  const { from, name } = source;
  if (!/^(\.|kata\/)/.test(from)) return `${from}:${name}`;
  return name === "*" || name === "default" ? local : name;
}

function importedName(specifier: ESTree.ImportDeclarationSpecifier): string {
  if (specifier.type === "ImportDefaultSpecifier") return "default";
  return specifier.type === "ImportNamespaceSpecifier" ? "*" : nameOf(specifier.imported);
}

function nameOf(name: ESTree.ModuleExportName): string {
  return name.type === "Literal" ? name.value : name.name;
}
