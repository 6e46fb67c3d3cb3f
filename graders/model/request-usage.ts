import { z } from "zod";

/** A key that nearly every request to a method reads or writes. */
const SharedKey = z.strictObject({
  part: z.string(),
  key: z.string(),
  verb: z.enum(["reads", "writes"]),
  perRequest: z.number(),
  /** The method also uses other keys with the same prefix, such as the other regions of a map. */
  hasSiblings: z.boolean(),
});
export type SharedKey = z.infer<typeof SharedKey>;

/** What one request to a method uses on average, including the jobs that it causes. */
export const RequestUsage = z.strictObject({
  method: z.string(),
  /** By part of the infrastructure. A read or write of a large value counts as several. */
  reads: z.record(z.string(), z.number()),
  writes: z.record(z.string(), z.number()),
  calls: z.number(),
  jobs: z.number(),
  /** How long those jobs keep a worker busy. Older reports lack this field and the next. */
  jobMs: z.number().optional(),
  /** The records of the log that `onRecords` gets. */
  deliveredRecords: z.number().optional(),
  /** How much the table grows. Negative for a request that deletes. */
  storedBytes: z.number(),
  /** Bytes in the cache, multiplied by how long they stay there. */
  cachedByteSeconds: z.number(),
  sharedKeys: z.array(SharedKey),
});
export type RequestUsage = z.infer<typeof RequestUsage>;
