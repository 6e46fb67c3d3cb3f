/** The model of `least-bandwidth`: a log that keeps every record. */
import { close, equal, perform } from "kata/harness";
import type { Referee } from "../pools/referee.ts";
import { WaitingLine } from "../pools/waiting-line.ts";
import type { Setup } from "./inputs.ts";

interface Backend {
  readonly id: string;
  readonly records: { bucket: number; bytes: number }[];
}

export const likeLog: Referee<Setup> = ({ backends, bucketMs = 1_000, buckets = 14 }) => {
  const line = new WaitingLine<Backend>();
  let bucket = 0;
  const loadOf = ({ records }: Backend): number =>
    records.filter((it) => bucket - it.bucket < buckets).reduce((sum, { bytes }) => sum + bytes, 0);
  const load = (id: string): number | undefined => line.find(id) && loadOf(line.find(id)!);
  const log = {
    add: (id: string) => line.add({ id, records: [] }),
    remove: (id: string) => line.remove(id),
    record: (id: string, bytes: number) =>
      line.find(id)?.records.push({ bucket, bytes }) !== undefined,
    pick: () => line.chooseLeast(loadOf)?.id,
    load,
    mbps: (id: string) => line.find(id) && (8 * load(id)!) / 1e6 / ((buckets * bucketMs) / 1_000),
  };
  for (const id of backends) log.add(id);

  return (step, answer) => {
    const readsClock = step.method !== "add" && step.method !== "remove";
    if (readsClock) bucket = Math.max(bucket, Math.floor(step.atMs! / bucketMs));
    const expected = perform(log as never, step);
    const isRate = step.method === "mbps" && typeof answer === "number";
    if (isRate && typeof expected === "number") close(answer, expected, "");
    else equal(answer, expected, "");
  };
};
