import {
  type Node,
  type ParseError,
  createScanner,
  getNodeValue,
  parseTree,
  printParseErrorCode,
} from "jsonc-parser";
import { MAX_COUNT } from "../../model/input-limits.ts";

/** A way into a definition. An element of a list is named by its index, or by its `id` or `slug`. */
export type Place = readonly PropertyKey[];

/** What is wrong at one line of a definition. */
export interface DefinitionProblem {
  readonly line: number;
  readonly message: string;
}

/** The JSON of a definition, which knows the line of each of its parts. */
export class DefinitionText {
  readonly #lineEnds: readonly number[];
  readonly #tooDeepAt: number | undefined;
  readonly #root: Node | undefined;
  readonly #errors: ParseError[] = [];

  constructor(text: string) {
    const source = text.replace(/^\uFEFF/, "");
    this.#lineEnds = Array.from(source.matchAll(/\n/g), ({ index }) => index);
    this.#tooDeepAt = tooDeepAt(source);
    this.#root =
      this.#tooDeepAt === undefined
        ? parseTree(source, this.#errors, { allowTrailingComma: true })
        : undefined;
  }

  /** The first error on each line: the others follow from it. */
  get syntaxProblems(): DefinitionProblem[] {
    if (this.#tooDeepAt !== undefined) {
      const message = `it is nested more than ${MAX_COUNT.definitionNesting} levels deep`;
      return [{ line: this.#lineAt(this.#tooDeepAt), message }];
    }
    return this.#errors
      .map(({ error, offset }) => ({
        line: this.#lineAt(offset),
        message: `it is not JSON: ${printParseErrorCode(error)
          .replace(/\B[A-Z]/g, " $&")
          .toLowerCase()}`,
      }))
      .filter(({ line }, at, all) => line !== all[at - 1]?.line);
  }

  /** Without the keys that begin with `//`, which are comments. */
  get value(): unknown {
    if (this.#root === undefined) return undefined;
    const json = JSON.stringify(getNodeValue(this.#root));
    return JSON.parse(json, (key, value: unknown) => (key.startsWith("//") ? undefined : value));
  }

  /** The line of a part, or of the nearest part around it that is there. */
  lineOf(place: Place): number {
    let node = this.#root;
    for (const step of place) {
      const child = node === undefined ? undefined : childOf(node, step);
      if (child === undefined) break;
      node = child;
    }
    return this.#lineAt(node?.offset ?? 0);
  }

  #lineAt(offset: number): number {
    let [low, high] = [0, this.#lineEnds.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#lineEnds[middle] ?? 0) < offset) low = middle + 1;
      else high = middle;
    }
    return low + 1;
  }
}

/** Where the nesting passes its limit. The parser recurses, and would overflow the stack. */
function tooDeepAt(text: string): number | undefined {
  const scanner = createScanner(text, true);
  const closers: string[] = [];
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const sign = text[scanner.getTokenOffset()];
    if (sign === "[" || sign === "{") closers.push(sign === "[" ? "]" : "}");
    else if (sign === closers.at(-1)) closers.pop();
    if (closers.length > MAX_COUNT.definitionNesting) return scanner.getTokenOffset();
  }
  return undefined;
}

function childOf({ type, children = [] }: Node, step: PropertyKey): Node | undefined {
  if (type === "object")
    return children.find((it) => it.children?.[0]?.value === step)?.children?.[1];
  if (typeof step === "number") return children[step];
  return children.find((it) => ["id", "slug"].some((key) => childOf(it, key)?.value === step));
}
