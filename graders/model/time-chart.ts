import { z } from "zod";

/** One quantity over time. A value holds until the next point. */
export const ChartPanel = z.strictObject({
  title: z.string(),
  /** The values were booleans, and are stored as 0 and 1. */
  isOnOff: z.boolean(),
  series: z.array(
    z.strictObject({
      role: z.enum(["given", "yours", "expected", "limit"]),
      /** Pairs of a time in ms and a value, in order of time. */
      points: z.array(z.tuple([z.number(), z.number()])).min(1),
    }),
  ),
});
export type ChartPanel = z.infer<typeof ChartPanel>;
export type ChartSeries = ChartPanel["series"][number];
