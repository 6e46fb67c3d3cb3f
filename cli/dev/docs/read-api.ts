import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { withSlashes } from "../../../graders/files/canonical-path.ts";
import { withLf } from "../../../graders/files/line-endings.ts";
import type { Node } from "../../../graders/katas/grading/run/static/syntax.ts";
import {
  type Declaration,
  DeclarationFile,
  type Exported,
  withoutExport,
} from "./declaration-file.ts";

/** An entry point of the package. */
export interface ApiModule {
  /** The import path, such as `kata/harness`. */
  readonly specifier: string;
  readonly comment: string | undefined;
  readonly entries: readonly ApiEntry[];
}

export interface ApiEntry {
  /** `keys`, or `arg.key` in a namespace. */
  readonly name: string;
  /** `function`, `class`, `interface`, `type`, `const` or `namespace`. */
  readonly kind: string;
  /** The source file, relative to the package. */
  readonly source: string;
  readonly comment: string | undefined;
  /** Its declaration, followed by the types that it mentions and that cannot be imported. */
  readonly code: string;
}

interface PackageJson {
  readonly name: string;
  readonly exports: Readonly<Record<string, string | { readonly types: string }>>;
}

/** Reads everything that package.json exports from the built declarations in `dist`. */
export function readApi(root: string): ApiModule[] {
  const { name, exports } = JSON.parse(
    readFileSync(join(root, "package.json"), "utf8"),
  ) as PackageJson;
  const modules = Object.entries(exports).flatMap(([subpath, target]) => {
    if (typeof target === "string") return [];
    const file = new DeclarationFile(join(root, target.types));
    const documented = file.exports().filter(({ comment }) => !comment?.includes("@internal"));
    return { specifier: name + subpath.slice(1), file, exported: withMembers(documented) };
  });
  const publicKeys = modules.flatMap(({ exported }) => exported.map((it) => keyOf(it.declaration)));
  return modules.map(({ specifier, file, exported }) => {
    const shown = new Set(publicKeys);
    const entries = exported.map((it) => entryOf(it, root, shown));
    return { specifier, comment: headerOf(readSource(file, root)), entries };
  });
}

function entryOf(
  { name, comment, declaration }: Exported,
  root: string,
  shown: Set<string>,
): ApiEntry {
  const { file, statements } = declaration;
  const [source, text] = [sourceOf(file, root), readSource(file, root)];
  if (statements[0] === undefined) {
    return { name, kind: "namespace", source, comment: comment ?? headerOf(text), code: "" };
  }
  const own = file.commentOn(statements[0]);
  // A comment followed by a blank line is the file's header. Checks the source, because the compiler drops blank
  // lines.
  const isHeader = own !== undefined && text.includes(`${own}\n\n`);
  const code = codeOf(declaration, { withComment: false }).replaceAll(
    new RegExp(`^(\\w+) ${declaration.name}\\b`, "gm"),
    `$1 ${name.slice(name.lastIndexOf(".") + 1)}`,
  );
  const supporting = typesBehind(declaration, shown).map((it) => codeOf(it, { withComment: true }));
  return {
    name,
    kind: code.replace(/^abstract /, "").replace(/ .*/s, ""),
    source,
    comment: comment ?? (isHeader ? undefined : own),
    code: [code, ...supporting].join("\n\n"),
  };
}

function sourceOf({ path }: DeclarationFile, root: string): string {
  return withSlashes(relative(join(root, "dist"), path)).replace(/\.d\.ts$/, ".ts");
}

function readSource(file: DeclarationFile, root: string): string {
  return withLf(readFileSync(join(root, sourceOf(file, root)), "utf8"));
}

/** Adds the members of each `export * as` namespace after it. */
function withMembers(exported: readonly Exported[]): Exported[] {
  return exported.flatMap((it) => {
    if (it.declaration.name !== "*") return it;
    const members = withMembers(it.declaration.file.exports());
    return [it, ...members.map((member) => ({ ...member, name: `${it.name}.${member.name}` }))];
  });
}

/** The comment that describes a whole file: the first that opens it or has a blank line after it. */
function headerOf(source: string): string | undefined {
  const comments = [...source.matchAll(/^\/\*\*[^]*?\*\/(?=(\n*))/gm)];
  return comments.find((match) => match.index === 0 || match[1] !== "\n")?.[0];
}

function keyOf({ file, name }: Declaration): string {
  return `${file.path} ${name}`;
}

function codeOf(
  { file, statements }: Declaration,
  { withComment }: { readonly withComment: boolean },
): string {
  const parts = statements.map((statement, index) => {
    const node = withoutExport(statement);
    let code = file.text.slice(node.start, node.end).replace(/^declare /, "");
    for (const member of hiddenMembers(node, file)) {
      const comment = file.commentOn(member);
      const start =
        comment === undefined ? member.start : file.text.lastIndexOf(comment, member.start);
      code = code.replace(file.text.slice(file.text.lastIndexOf("\n", start), member.end), "");
    }
    const comment = withComment || index > 0 ? file.commentOn(statement) : undefined;
    return comment === undefined ? code : `${comment}\n${code}`;
  });
  return parts.join("\n");
}

/** The members that are private or tagged `@internal`. */
function hiddenMembers(node: Node, file: DeclarationFile): Node[] {
  if (node.type !== "ClassDeclaration" && node.type !== "TSInterfaceDeclaration") return [];
  const members: readonly Node[] = node.body.body;
  return members.filter(
    (member) =>
      /^(#|private )/.test(file.text.slice(member.start, member.end)) ||
      file.commentOn(member)?.includes("@internal"),
  );
}

/** The types that a declaration mentions, directly or not, and that are not yet in `shown`. */
function typesBehind({ file, statements }: Declaration, shown: Set<string>): Declaration[] {
  const hidden = statements.flatMap((statement) => hiddenMembers(withoutExport(statement), file));
  return typeNamesIn(statements, hidden).flatMap((name) => {
    const type = file.resolve(name);
    if (type === undefined || !isData(type) || shown.has(keyOf(type))) return [];
    shown.add(keyOf(type));
    return [type, ...typesBehind(type, shown)];
  });
}

/** Whether a declaration is worth showing. Unexported classes and functions are internals that authors never write. */
function isData({ statements: [statement] }: Declaration): boolean {
  return statement !== undefined && !/Class|Function/.test(withoutExport(statement).type);
}

function typeNamesIn(tree: unknown, hidden: readonly unknown[]): string[] {
  if (typeof tree !== "object" || tree === null || hidden.includes(tree)) return [];
  const below = Object.values(tree).flatMap((part) => typeNamesIn(part, hidden));
  const mentioned = mentionedBy(tree as Node);
  return mentioned?.type === "Identifier" ? [mentioned.name, ...below] : below;
}

function mentionedBy(node: Node): Node | null {
  if (node.type === "TSTypeReference") return node.typeName;
  if (node.type === "TSTypeQuery") return node.exprName;
  if (node.type === "TSInterfaceHeritage") return node.expression;
  return node.type === "ClassDeclaration" ? node.superClass : null;
}
