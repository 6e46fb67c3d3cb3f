import { z } from "zod";

/** One row of a trace, drawn as an arrow if it has a sender. */
const TraceRow = z.strictObject({
  /** In ms. For a message, this is the arrival time. */
  at: z.number(),
  /** The node or client that it happens to. */
  lane: z.string(),
  kind: z.enum(["message", "lost", "timer", "boot", "crash", "write", "output", "client", "note"]),
  text: z.string(),
  from: z.string().optional(),
  sentAt: z.number().optional(),
});

/** A readable account of a simulated cluster's run: the events that led to its outcome. */
export const Trace = z.strictObject({
  setting: z.string(),
  /** Human-readable descriptions. */
  faults: z.array(z.string()),
  lanes: z.array(z.string()),
  rows: z.array(TraceRow),
  /** The number of omitted events. */
  hidden: z.int(),
});
export type Trace = z.infer<typeof Trace>;
