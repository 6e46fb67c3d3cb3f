rush-hour:
  bottleneck: The consumer counted one click at a time, with three reads and three written rows. That is at least 9 units for each click, so the table's 1,200 units a second allow about 130 clicks, and the counts fell behind. More shards would help little, because one ad's rows share a shard.
  fix: Write once for each batch of the log. Our solution stores hundreds of IDs in a row, changes each count once for a batch, and handles the ads in parallel.
  tradeOff: Most of the table's work is gone, because many clicks share each read and write, and the log holds them until then. In return, counts lag behind by a batch or two, and every step must be safe to repeat.
  cost: Appending each click to the log is 44% of our bill, and the table is most of the rest. Collecting clicks for 50 ms would let many share an append, and larger batches would save writes. Each click would wait for its answer, and counts would be later.
  headroom: Our solution passes at twice the clicks. At three times, a partition of the log is at 103%, with the instances close behind. Let several clicks share an append, or add partitions, and then add instances.
  ours: { hottestPercent: 44, dollars: 0.12 }
hot-ad:
  bottleneck: The ad was the log's key, so 1,600 appends a second went to one partition, which serves 500. More partitions would not help, because one key lives on one partition.
  fix: Our solution keys the log by click, which spreads the ad over all eight partitions. That stage drops copies, and passes one bundle for each ad to a second stage, which counts. A shorter fix is to let each instance append 50 ms of an ad's clicks as one record.
  tradeOff: Our solution spreads the appends over all eight partitions. In return, each click passes through the log twice, so counts are later, and each count must remember the offsets that it includes. If you batch the appends instead, every click waits for its batch.
  cost: Appending each click to the log is 61% of our bill. If each instance collected clicks for 50 ms, about 20 would share an append. Users would wait up to 50 ms longer for an answer.
  headroom: Our solution just passes at twice the clicks, with a partition of the log at 96%. The load is spread by click, so more partitions help, and so does sharing appends. The instances are next, at 81%.
  ours: { hottestPercent: 52, dollars: 0.085 }
