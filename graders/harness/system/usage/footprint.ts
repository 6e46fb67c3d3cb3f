/** What a call leaves behind, besides its load. The part that serves the call fills this in. */
export interface Footprint {
  storedBytes?: number;
  cachedByteSeconds?: number;
  /** The message that it put on the queue. */
  job?: string;
  /** How long that job has kept a worker busy, in all its runs. */
  jobMs?: number;
  /** Whether it appended a record that the log delivers to `onRecords`. */
  isDelivered?: boolean;
  /** All its keys, if it may have several. */
  keys?: readonly string[];
}

/** The units of writing one small row. A read takes one. */
export const WRITE_UNITS = 2;
