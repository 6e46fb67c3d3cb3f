import {
  type Node,
  type ParseError,
  createScanner,
  getNodeValue,
  parseTree,
  printParseErrorCode,
} from "jsonc-parser";
import { MAX_COUNT } from "../../model/input-limits.ts";

/** A path into a definition. A list element is identified by its index, `id` or `slug`. */
export type Place = readonly PropertyKey[];

export interface DefinitionProblem {
  readonly line: number;
  readonly message: string;
}

/** A definition's JSON, with the line number of each part. */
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

  /** Only the first error on each line, since the rest are caused by it. */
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

  /** The parsed JSON, without the keys that start with `//`, which are comments. */
  get value(): unknown {
    if (this.#root === undefined) return undefined;
    const json = JSON.stringify(getNodeValue(this.#root));
    return JSON.parse(json, (key, value: unknown) => (key.startsWith("//") ? undefined : value));
  }

  /** The line of a part or, if it is missing, of its nearest ancestor. */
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

/**
 * The offset where nesting exceeds the limit. The parser is recursive and would overflow the stack.
 */
function tooDeepAt(text: string): number | undefined {
  const scanner = createScanner(text, true);
  const closers: string[] = [];
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const char = text[scanner.getTokenOffset()];
    if (char === "[" || char === "{") closers.push(char === "[" ? "]" : "}");
    else if (char === closers.at(-1)) closers.pop();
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
