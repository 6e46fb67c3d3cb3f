const KB = 1_000;

/** The largest input of each kind that kata reads, in bytes. Each is checked before the file is read. */
export const MAX_BYTES = {
  attempt: 500 * KB,
} as const;
