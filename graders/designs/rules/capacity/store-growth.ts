import type { BoxUse } from "../../calculate/calculation.ts";
import { noLoad } from "../../calculate/load.ts";
import { useOf } from "../../calculate/use.ts";
import { capacityOf } from "../../design/design.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";

/** For the finding on an overloaded store: whether more shards help, or more replicas. */
export function growthNote(
  { box, load, size }: Omit<BoxUse, "use">,
  servesHotKey = false,
): Pick<Diagnostic, "note"> {
  if (capacityOf(box).role !== "store") return {};
  const { writes, shardReads, shardWrites } = load;
  const shareOf = (part: Partial<typeof load>): number =>
    useOf(box, { ...noLoad(), ...part }, size).share;
  const writeShare = shareOf({ writes, shardWrites });
  const unsplitShare = shareOf({ shardReads, shardWrites });
  if (shareOf({ shardWrites }) >= 1) return { note: { rule: "needs-other-partition-key" } };
  if (writeShare >= 1 && unsplitShare >= 1)
    return { note: { rule: "needs-shards-and-replicas", params: { writeShare, unsplitShare } } };
  if (writeShare >= 1) return { note: { rule: "needs-shards", params: { writeShare } } };
  if (unsplitShare >= 1) return { note: { rule: "needs-replicas", params: { unsplitShare } } };
  return {
    note: { rule: servesHotKey ? "needs-replicas-for-hot-key" : "needs-shards-or-replicas" },
  };
}
