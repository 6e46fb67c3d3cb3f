import type { LogFile, Tx } from "../../../katas/databases/write-ahead-log/stub.ts";

/** A null value is a delete. */
type Write = [key: string, value: string | null];

const HEADER_BYTES = 8;
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/*
 * Idea: a transaction collects its writes in memory and commits them as one record: a length, a
 * checksum and the writes as JSON. A record either checks out or does not, so a commit is atomic.
 * Recovery replays records up to the first bad one, and cuts the file there.
 *
 * Cost: one append and one sync per commit; recovery is linear in the log.
 * Invariant: unless the store has failed, the file holds only whole, synced records, and replaying
 * them gives #committed.
 */
export class WalStore {
  readonly #file: LogFile;
  readonly #committed = new Map<string, string>();
  #hasFailed = false;

  constructor(file: LogFile) {
    this.#file = file;
    const log = file.read(0, file.size);
    let end = 0;
    for (let payload = payloadAt(log, end); payload; payload = payloadAt(log, end)) {
      this.#apply(JSON.parse(decoder.decode(payload)) as Write[]);
      end += HEADER_BYTES + payload.length;
    }
    file.truncate(end);
  }

  begin(): Tx {
    this.#requireWorking();
    const writes = new Map<string, string | null>();
    let isOpen = true;
    const requireOpen = (): void => {
      this.#requireWorking();
      if (!isOpen) throw new Error("the transaction is closed");
    };
    return {
      get: (key) => {
        requireOpen();
        return writes.has(key) ? (writes.get(key) ?? undefined) : this.#committed.get(key);
      },
      set: (key, value) => {
        requireOpen();
        writes.set(requireString(key), requireString(value));
      },
      delete: (key) => {
        requireOpen();
        writes.set(requireString(key), null);
      },
      commit: () => {
        requireOpen();
        isOpen = false;
        if (writes.size > 0) this.#commit([...writes]);
      },
      rollback: () => {
        isOpen = false;
      },
    };
  }

  get(key: string): string | undefined {
    this.#requireWorking();
    return this.#committed.get(key);
  }

  keys(): string[] {
    this.#requireWorking();
    return [...this.#committed.keys()].sort();
  }

  #commit(writes: Write[]): void {
    const record = toRecord(encoder.encode(JSON.stringify(writes)));
    try {
      this.#file.append(record);
      this.#file.sync();
    } catch (error) {
      // Only a recovery can tell what reached the disk.
      this.#hasFailed = true;
      throw error;
    }
    this.#apply(writes);
  }

  #apply(writes: Write[]): void {
    for (const [key, value] of writes) {
      if (value === null) this.#committed.delete(key);
      else this.#committed.set(key, value);
    }
  }

  #requireWorking(): void {
    if (this.#hasFailed) throw new Error("the store has failed: open the file again");
  }
}

function toRecord(payload: Uint8Array): Uint8Array {
  const record = new Uint8Array(HEADER_BYTES + payload.length);
  const header = new DataView(record.buffer);
  header.setUint32(0, payload.length);
  header.setInt32(4, checksum(payload));
  record.set(payload, HEADER_BYTES);
  return record;
}

/** Undefined unless a whole, undamaged record starts at `offset`. */
function payloadAt(log: Uint8Array, offset: number): Uint8Array | undefined {
  const start = offset + HEADER_BYTES;
  if (start > log.length) return undefined;
  const header = new DataView(log.buffer, log.byteOffset + offset);
  const end = start + header.getUint32(0);
  if (end > log.length) return undefined;
  const payload = log.subarray(start, end);
  return checksum(payload) === header.getInt32(4) ? payload : undefined;
}

/** FNV-1a. It is not 0 for no bytes, so a header of zeros does not pass as an empty record. */
function checksum(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < bytes.length; i += 1) hash = Math.imul(hash ^ bytes[i]!, 0x01000193);
  return hash;
}

function requireString(value: string): string {
  if (typeof value !== "string") throw new TypeError("keys and values must be strings");
  return value;
}
