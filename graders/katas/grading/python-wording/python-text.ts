import type { PythonInterface } from "../../../model/python-interface.ts";
import { pythonName } from "../../../model/python-names.ts";
import { pythonWords } from "./python-words.ts";
import {
  entriesOf,
  type Entry,
  type Group,
  type Piece,
  readPieces,
  soleGroup,
} from "./read-pieces.ts";
import { Vocabulary } from "./vocabulary.ts";

const CAMEL_CASE = /\b[a-z][a-z\d]*[A-Z][A-Za-z\d]*\b/g;
const UNWRITTEN = /(?<=^(?:threw|rejects with|rejected with) )Error: unimplemented:/;

/** Rewrites what a spec says about calls and values, so that it reads as Python. */
export class PythonText {
  readonly #vocabulary: Vocabulary;
  /** Names such as the keys of the attempt's JSON, which must stay as they are. */
  readonly #ownNames: ReadonlySet<string>;

  constructor(face: PythonInterface, attemptSource: string) {
    this.#vocabulary = new Vocabulary(face);
    this.#ownNames = new Set(attemptSource.match(CAMEL_CASE));
  }

  of(text: string): string {
    return this.#pieces(readPieces(text.replace(UNWRITTEN, "NotImplementedError:")));
  }

  #pieces(pieces: readonly Piece[]): string {
    const texts = pieces.map((piece) => {
      if (piece.kind === "group") return this.#group(piece);
      return piece.kind === "quote" ? piece.text : this.#names(pythonWords(piece.text));
    });
    return texts.join("");
  }

  #value(pieces: readonly Piece[]): string {
    return this.#pieces(pieces).trim();
  }

  #names(text: string): string {
    return text.replace(CAMEL_CASE, (name) =>
      this.#ownNames.has(name) && !this.#vocabulary.has(name) ? name : pythonName(name),
    );
  }

  #group(group: Group): string {
    const { callee, open, items, close } = group;
    if (callee !== "") return this.#builtIn(group) ?? this.#call(group);
    if (open === "{") return this.#object(entriesOf(group), close);
    if (open === "[") return `[${items.map((item) => this.#value(item)).join(", ")}${close}`;
    return `(${items.map((item) => this.#pieces(item)).join(",")}${close}`;
  }

  #builtIn({ callee, items: [first = []] }: Group): string | undefined {
    if (callee.endsWith(".at")) return `${callee.slice(0, -3)}[${this.#value(first)}]`;
    if (callee === "Map") return `dict(${this.#value(first)})`;
    if (callee === "Set") return `set(${this.#value(first)})`;
    return callee === "Uint8Array.from" ? bytesOf(this.#value(first)) : undefined;
  }

  #call({ callee, items, close }: Group): string {
    const signatures = this.#vocabulary.signaturesOf(callee.replace(/.*\./, ""));
    const last = items.at(-1) ?? [];
    const options = soleGroup(last, "{");
    const entries = options && entriesOf(options);
    const hasKeywords = signatures.some(
      ({ keywords }) =>
        keywords &&
        entries?.every(({ key }) => key === undefined || keywords.some(({ name }) => name === key)),
    );
    const isLeftOut =
      isUndefined(last) && signatures.some(({ params }) => params[items.length - 1]?.optional);
    const positional = hasKeywords || isLeftOut ? items.slice(0, -1) : items;
    const args = [
      ...positional.map((item) => this.#value(item)),
      ...(hasKeywords && entries ? this.#keywords(entries) : []),
    ];
    return `${this.#names(pythonWords(callee))}(${args.join(", ")}${close}`;
  }

  #keywords(entries: readonly Entry[]): string[] {
    return entries
      .filter(({ value }) => !isUndefined(value))
      .map(({ key, value }) => {
        if (key === undefined) return this.#value(value);
        // The insides of the grader's clock would only distract.
        const shown =
          this.#vocabulary.isInjected(key) && soleGroup(value, "{")
            ? pythonName(key)
            : this.#value(value);
        return `${pythonName(key)}=${shown}`;
      });
  }

  #object(entries: readonly Entry[], close: string): string {
    const record = this.#vocabulary.recordWith(entries.flatMap(({ key }) => key ?? []));
    if (record === undefined) return this.#timedCall(entries) ?? this.#dict(entries, close);
    const fields = [...this.#keywords(entries), ...(record.isPartial ? ["..."] : [])];
    return `${record.name}(${fields.join(", ")}${close && ")"}`;
  }

  /** A step in the form `{"at":10,"method":["a"]}`. */
  #timedCall([time, call, ...more]: readonly Entry[]): string | undefined {
    if (time?.key !== "at" || call?.key === undefined || more.length > 0) return undefined;
    const args = soleGroup(call.value, "[");
    if (args === undefined || this.#vocabulary.signaturesOf(call.key).length === 0)
      return undefined;
    return `at ${this.#value(time.value)} ms: ${this.#call({ ...args, callee: call.key, close: ")" })}`;
  }

  #dict(entries: readonly Entry[], close: string): string {
    // An option that is undefined was not passed at all.
    const given = entries.filter(
      ({ key = "", value }) => !(this.#vocabulary.has(key) && isUndefined(value)),
    );
    const pairs = given.map(({ key, value }) =>
      key === undefined ? this.#value(value) : `"${this.#names(key)}": ${this.#value(value)}`,
    );
    return `{${pairs.join(", ")}${close}`;
  }
}

function isUndefined([first, second]: readonly Piece[]): boolean {
  return first?.kind === "words" && first.text.trim() === "undefined" && second === undefined;
}

function bytesOf(list: string): string {
  if (!/^\[[\d, ]*\]$/.test(list)) return `bytes(${list})`;
  const characters = (list.match(/\d+/g) ?? []).map(Number).map((byte) => {
    const character = String.fromCodePoint(byte);
    return /(?!["\\])[ -~]/.test(character)
      ? character
      : `\\x${byte.toString(16).padStart(2, "0")}`;
  });
  return `b"${characters.join("")}"`;
}
