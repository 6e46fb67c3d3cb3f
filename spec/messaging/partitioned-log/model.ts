/** A log that keeps every record for ever, and searches them. */
import type * as Stub from "../../../katas/messaging/partitioned-log/stub.ts";

class OffsetOutOfRangeError extends Error {
  override readonly name = "OffsetOutOfRangeError";
}

class OutOfOrderSequenceError extends Error {
  override readonly name = "OutOfOrderSequenceError";
}

export class NaiveLog implements Stub.PartitionedLog {
  readonly #options: Stub.LogOptions;
  readonly #partitionOf: (key: string) => number;
  readonly #logs: { begin: number; records: Stub.LogRecord[] }[];
  /** By partition and name. */
  readonly #sent = new Map<string, number[]>();
  readonly #commits = new Map<string, number>();
  #keyless = 0;

  constructor(options: Stub.LogOptions, partitionOf: (key: string) => number) {
    this.#options = options;
    this.#partitionOf = partitionOf;
    this.#logs = Array.from({ length: options.partitions }, () => ({ begin: 0, records: [] }));
  }

  append(key: string | null, value: unknown, producer?: Stub.Producer): Stub.Appended {
    const partition = key === null ? this.#keyless++ % this.#logs.length : this.#partitionOf(key);
    const { records } = this.#logs[partition]!;
    const offset = records.length;
    if (producer) {
      const sent = this.#sent.get(`${partition} ${producer.id}`) ?? [];
      const behind = sent.length - producer.sequence;
      if (behind < 0 || behind > 5) {
        throw Object.assign(new OutOfOrderSequenceError(), { expected: sent.length });
      }
      if (behind > 0) return { partition, offset: sent.at(-behind)!, duplicate: true };
      this.#sent.set(`${partition} ${producer.id}`, [...sent, offset]);
    }
    const timestampMs = Math.max(this.#options.clock.now(), records.at(-1)?.timestampMs ?? 0);
    records.push({ offset, key, value, timestampMs });
    return { partition, offset, duplicate: false };
  }

  read(partition: number, from: number, max: number): Stub.LogRecord[] {
    const { begin, records } = this.#logs[partition]!;
    if (from < begin || from > records.length) throw new OffsetOutOfRangeError();
    return records.slice(from, from + max);
  }

  range(partition: number): { begin: number; end: number } {
    const { begin, records } = this.#logs[partition]!;
    return { begin, end: records.length };
  }

  offsetForTime(partition: number, timeMs: number): number {
    const { begin, records } = this.#logs[partition]!;
    return records.slice(begin).find((it) => it.timestampMs >= timeMs)?.offset ?? records.length;
  }

  commit(group: string, partition: number, offset: number): void {
    this.#commits.set(`${partition} ${group}`, offset);
  }

  committed(group: string, partition: number): number | null {
    return this.#commits.get(`${partition} ${group}`) ?? null;
  }

  expire(): number {
    const { clock, segmentSize, retentionMs } = this.#options;
    let removed = 0;
    for (const log of this.#logs) {
      const isDue = (next: number): boolean =>
        next < log.records.length &&
        clock.now() - log.records[next - 1]!.timestampMs >= retentionMs;
      for (; isDue(log.begin + segmentSize); log.begin += segmentSize) removed += segmentSize;
    }
    return removed;
  }
}
