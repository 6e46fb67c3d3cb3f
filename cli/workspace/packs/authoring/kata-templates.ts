import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT, withLf } from "../../../../graders/files/index.ts";
import { valueExports } from "../../../../graders/katas/index.ts";
import type { Kata } from "../../../../graders/model/index.ts";
import { answersOf, SCAFFOLDS } from "./scaffolds.ts";

/** The first line of an example's spec in a pack. Packs of earlier releases do not have it. */
export const EXAMPLE_MARK =
  "// This kata is only an example. To hand it out with its stub unchanged, delete this line.";

/** The Handlebars source of each file of an example kata, or "" if it has no such file. */
export interface KataTemplate {
  readonly manifest: string;
  readonly stub: string;
  readonly statement: string;
  readonly spec: string;
  readonly examples: string;
  readonly bench: string;
  /** By path in the kata's folder of solutions. */
  readonly solutions: ReadonlyMap<string, string>;
}

const PLACEHOLDER = /\{\{[^}]*\}\}\}?/g;
/** A method's name, or the `op` of a request: a simulated node has those in place of methods. */
const METHOD = /(?:^|[{;])\s*(?:(?:public|async) )*(\w+)\s*[(<]|\bop: ["'](\w+)/gm;

/** Every example that an author can start from: those of `kata author new`, and that of `kata pack new`. */
export function kataTemplates(): KataTemplate[] {
  const ofAuthorNew = SCAFFOLDS.map((scaffold) =>
    templateFrom((name) => `${scaffold.folder}/${name}.hbs`, answersOf(scaffold)),
  );
  return [...ofAuthorNew, templateFrom(inPackTemplate, ["alt/compare-after.ts"])];
}

/** Whether a file is exactly what this template wrote, for any slug, title and class name. */
export function isWrittenFrom(file: string, source: string): boolean {
  return isTextOf(textOf(file), source);
}

/** Like `isWrittenFrom`, for a part of a file. */
export function isTextOf(text: string, source: string): boolean {
  const pattern = source
    .trim()
    .replaceAll(/[$()*+.?[\\\]^|]/g, String.raw`\$&`)
    .replaceAll("{{title}}", ".+")
    .replaceAll(PLACEHOLDER, String.raw`[\w./-]+`)
    .replaceAll(/[{}]/g, String.raw`\$&`);
  return source !== "" && new RegExp(`^${pattern}$`).test(text.trim());
}

/** Whether a kata is an example that its author has neither changed nor chosen to hand out. */
export function isUnwritten({ paths }: Kata): boolean {
  return (
    textOf(paths.spec).includes(EXAMPLE_MARK) &&
    kataTemplates().some(({ stub }) => isWrittenFrom(paths.stub, stub))
  );
}

/**
 * Whether a kata's stub still has the exported values and the methods of the example's stub, so that
 * the example's code may fit it. That code does not depend on the names of parameters and types.
 */
export function keepsInterfaceOf({ paths }: Kata, template: KataTemplate): boolean {
  const own = new Set(namesIn(textOf(paths.stub)));
  return namesIn(template.stub).every((name) => own.has(name));
}

/** A file's text, or "" if it is missing. */
export function textOf(file: string): string {
  return existsSync(file) ? withLf(readFileSync(file, "utf8")) : "";
}

function namesIn(stub: string): string[] {
  const code = stub.replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, "");
  const methods = [...code.matchAll(METHOD)].map(([, method, op]) => method ?? op ?? "");
  return [...valueExports(code), ...methods.filter((name) => name !== "constructor")];
}

function templateFrom(pathOf: (name: string) => string, answers: readonly string[]): KataTemplate {
  const read = (name: string): string => textOf(join(PACKAGE_ROOT, "templates", pathOf(name)));
  const optional = ["NOTES.md", "MISTAKES.md", ...answers.filter((it) => it.startsWith("alt/"))];
  return {
    manifest: read("kata.json"),
    stub: read("stub.ts"),
    statement: read("README.md"),
    spec: read("spec.ts"),
    examples: read("examples.test.ts"),
    bench: read("bench.ts"),
    solutions: new Map(optional.map((name) => [name, read(name)])),
  };
}

function inPackTemplate(name: string): string {
  const kata = "basics/high-water-mark";
  if (name === "spec.ts" || name === "bench.ts")
    return `pack/spec/${kata}/high-water-mark.${name}.hbs`;
  const isForStudents = ["kata.json", "stub.ts", "README.md", "examples.test.ts"].includes(name);
  return `pack/${isForStudents ? "katas" : "solutions"}/${kata}/${name}.hbs`;
}
