/** One entry of the log. */
export interface LogRecord {
  /** Its position in its partition. Offsets start at 0 and have no gaps. */
  readonly offset: number;
  readonly key: string;
  readonly body: string;
}

/** What `onRecords` gets: 1 to 500 consecutive records of one partition. */
export interface LogBatch {
  readonly partition: number;
  readonly records: readonly LogRecord[];
}

/**
 * A durable, partitioned log. If the service has a method `onRecords(batch)`, each partition hands its
 * records to that method in order, one batch at a time and at least once. Records that come again may
 * be batched differently, and may go to another instance.
 */
export interface Log {
  /** How many partitions there are. They are numbered from 0. */
  readonly partitions: number;
  /** Records with the same key go to the same partition. */
  append(key: string, body: string): Promise<{ partition: number; offset: number }>;
  /** Up to `limit` records, at most 500, starting at the offset `from`. */
  read(
    partition: number,
    range: { readonly from: number; readonly limit: number },
  ): Promise<LogRecord[]>;
}
