import { percent } from "../../quantity/figures.ts";
import type { Message, Messages } from "../../text/message.ts";

/** Shares of what one machine can do. */
export interface StoreLoad {
  /** Every replica of a shard takes all of that shard's writes. */
  readonly writeShare: number;
  /** What reaches the busiest shard however many shards there are. */
  readonly unsplitShare: number;
}

/** Notes on an overloaded store: which way it has to grow. */
export const STORE_GROWTH = {
  "needs-shards-or-replicas": (): Message => ({
    what: "Either more shards or more replicas would fix that, because both share out its reads.",
  }),
  "needs-shards": (p: Pick<StoreLoad, "writeShare">): Message => ({
    what: `It needs more shards. More replicas cannot fix it, because each replica takes every write to its shard, and the writes alone load it to ${percent(p.writeShare)}.`,
  }),
  "needs-replicas": (p: Pick<StoreLoad, "unsplitShare">): Message => ({
    what: `It needs more replicas. More shards cannot fix it, because some requests reach its busiest shard however many shards there are, and those alone load it to ${percent(p.unsplitShare)}.`,
  }),
  "needs-replicas-for-hot-key": (): Message => ({
    what: "More replicas would fix that, because they share out the reads of one key. More shards cannot spread those reads, because a key lives on a single shard.",
  }),
  "needs-shards-and-replicas": (p: StoreLoad): Message => ({
    what: `It needs more shards, because its writes alone load it to ${percent(p.writeShare)}. It also needs more replicas, because some requests reach its busiest shard however many shards there are, and those alone load it to ${percent(p.unsplitShare)}.`,
  }),
  "needs-other-partition-key": (): Message => ({
    what: "Neither more shards nor more replicas can fix that, because its partition key sends too many writes to one shard, and every replica of that shard must handle all of them.",
  }),
} satisfies Messages;
