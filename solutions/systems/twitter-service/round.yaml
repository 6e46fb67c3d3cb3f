ten-times-reads:
  bottleneck: Every timeline read 33 partitions. At 150 timelines a second, that is three times the 1,600 units of all shards together. More shards would help only in part, because every timeline also reads the celebrity's partition.
  fix: Fan out on write. A job copies each post to an inbox for each follower, and a timeline reads that inbox from a replica. Only celebrities' posts are still fetched by their readers, and each instance keeps them for 1.5 s.
  tradeOff: The work went from 150 reads a second to 3 posts a second, each with about 10 copies. In return, posts are stored many times, and reach followers a moment later.
  cost: Reads are 86% of our bill. A timeline reads the inbox, the list of followed accounts and the user's own posts. Keeping finished pages in the cache would replace most of that with one cheap key. Every post would then have to update those pages, or readers would see it late.
  headroom: Our solution passes at twice the reads, with a replica at 92%, and fails at three times. The load is spread by reader, so more shards or replicas help, and so would a cache of inboxes.
  ours: { hottestPercent: 47, dollars: 1.2 }
celebrity:
  bottleneck: Every timeline read each followed author, including the celebrity's one partition, which more shards cannot split. Copying every post fails too, because ten posts to 1,000 inboxes are 20,000 units, or 12.5 s of the whole table.
  fix: Push most posts, and pull the celebrity's. Above 100 followers, the job only puts the author on a list. Readers merge in the listed authors whom they follow, and each instance keeps those posts for 1.5 s.
  tradeOff: Ordinary posts are copied when they are written, and a celebrity's posts are read once for each instance. In return, there are two paths to maintain and merge, and a celebrity's post may appear 1.5 s late.
  cost: About three quarters of our bill is the three reads of each timeline, and the celebrity's posts cost almost nothing. Keeping finished pages in the cache would replace most of those reads. Every post would then have to update those pages, or readers would see it late.
  headroom: Our solution still passes at five times the timelines and ordinary posts, with a replica at 93%. More replicas or shards help from there. More followers do not make the celebrity's post more expensive, because it is stored once.
  ours: { hottestPercent: 19, dollars: 1.2 }
