/**
 * @design One line per commit: a checksum in hex, then JSON. It never truncates. Recovery skips bad
 * lines, and seals an unfinished one so that later appends cannot complete it.
 */
import type { LogFile, Tx } from "../../../../katas/databases/write-ahead-log/stub.ts";

type Write = [key: string, value?: string];

const CHECKSUM_DIGITS = 8;

export class WalStore {
  readonly #file: LogFile;
  /** Undefined once the store has failed. */
  #data: Map<string, string> | undefined = new Map();

  constructor(file: LogFile) {
    this.#file = file;
    const lines = new TextDecoder("utf-8", { ignoreBOM: true })
      .decode(file.read(0, file.size))
      .split("\n");
    const unfinished = lines.pop();
    for (const line of lines) {
      const json = line.slice(CHECKSUM_DIGITS);
      if (line !== checksum(json) + json) continue;
      apply(this.#working(), JSON.parse(json) as Write[]);
    }
    if (unfinished === "") return;
    file.append(new TextEncoder().encode("!\n"));
    file.sync();
  }

  begin(): Tx {
    this.#working();
    let writes: Map<string, Write> | undefined = new Map();
    const open = (): Map<string, Write> => {
      this.#working();
      if (writes === undefined) throw new Error("closed");
      return writes;
    };
    const add = (...write: Write): void => {
      const own = open();
      if (write.some((text) => typeof text !== "string")) throw new TypeError("not a string");
      own.set(write[0], write);
    };
    return {
      get: (key) => (open().get(key) ?? [key, this.get(key)])[1],
      set: (key, value) => add(key, value),
      delete: (key) => add(key),
      commit: () => {
        const list = [...open().values()];
        writes = undefined;
        if (list.length === 0) return;
        const data = this.#working();
        this.#data = undefined;
        const json = JSON.stringify(list);
        this.#file.append(new TextEncoder().encode(`${checksum(json)}${json}\n`));
        this.#file.sync();
        this.#data = apply(data, list);
      },
      rollback: () => {
        writes = undefined;
      },
    };
  }

  get(key: string): string | undefined {
    return this.#working().get(key);
  }

  keys(): string[] {
    return [...this.#working().keys()].sort();
  }

  #working(): Map<string, string> {
    if (this.#data === undefined) throw new Error("failed");
    return this.#data;
  }
}

function apply(data: Map<string, string>, writes: Write[]): Map<string, string> {
  for (const [key, value] of writes) {
    if (value === undefined) data.delete(key);
    else data.set(key, value);
  }
  return data;
}

/** FNV-1a over UTF-16 code units. */
function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16).padStart(CHECKSUM_DIGITS, "0");
}
