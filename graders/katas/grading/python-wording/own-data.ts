/** A string in double quotes, and the colon that would make it a key. */
const STRING = /"((?:\\.|[^"\\])*)"( ?:)?/g;
/** As in `{"key": 1}`, `row["key"]` and `row.get("key")`. */
const KEY = /(?<=["'])\w+(?=["'](?::|\]))|(?<=\.get\(["'])\w+/g;
const CLASS = /(?<=^[ \t]*class +)\w+/gm;

/** The words of a failure that belong to the attempt or to its input, and so must stay as they are. */
export class OwnData {
  /** The names of the attempt's classes. */
  readonly classes: ReadonlySet<string>;
  readonly #inSource: ReadonlySet<string>;
  readonly #inFailure = new Set<string>();

  /** @param texts the parts of the failure that show its input */
  constructor(source: string, texts: readonly string[] = []) {
    this.classes = new Set(source.match(CLASS));
    this.#inSource = new Set(source.match(KEY));
    for (const text of texts) {
      for (const [, string = "", colon] of text.matchAll(STRING))
        if (colon === undefined) this.#inFailure.add(string);
    }
  }

  /** Whether the input has this word as a string. */
  isInput(word: string): boolean {
    return this.#inFailure.has(word);
  }

  /** Whether the attempt uses this name as a key, or the input has it as a string. */
  has(name: string): boolean {
    return this.#inSource.has(name) || this.#inFailure.has(name);
  }
}
