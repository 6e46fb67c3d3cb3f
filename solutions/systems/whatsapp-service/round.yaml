busy:
  bottleneck: Every phone polled each of its chats once a second. That is 1,700 reads a second, which mostly find nothing, on a table that serves 1,600. More shards would not be enough, because 300 of those reads go to the group's one partition.
  fix: Push instead of polling. `send` stores the message and publishes it on its chat's channel. An instance reads the log only when a phone connects, or when a message skips a position.
  tradeOff: Delivery went to the bus, and the table now works for each message, not for each phone. In return, the bus can lose or reorder messages, so you need a check for gaps, and a job that publishes each message again after 3 s.
  cost: Storing a message is 71% of our bill, and the job that repeats it is 24%. A message costs one read and two rows, one of which recognizes a retry. Dropping that row and the job would halve the bill, but users would see doubled and missing messages, so keep both.
  headroom: Our solution passes at three times the messages. At five times, a shard is at 107%. The writes are spread by chat, so more shards help.
  ours: { hottestPercent: 25, dollars: 1.8 }
idle:
  bottleneck: Polling costs the same whether or not anybody writes, so two messages a second paid for about 1,600 reads, or $203 for a million messages. A message also waited up to a second for the next poll. More shards would change neither.
  fix: Publish each message on the bus, so that a silent phone costs nothing. To repair a lost message, queue a job that publishes it again 3 s later, instead of polling.
  tradeOff: The empty reads are gone, and the bus delivers a message in about 35 ms. In return, each instance holds subscriptions, and a message that the bus loses arrives 3 s late.
  cost: Storing a message is 71% of our bill, and the job that repeats it is 24%. Idle phones cost nothing. An instance could notice a silent bus by pinging itself, which would replace the jobs, but pings cost money even at night. The writes are what makes a message safe, so keep them.
  headroom: At five times the messages, our solution costs the same for each message, and the hottest shard is at 6%. At night, the real limit is the sockets and subscriptions that an instance can hold, which this test does not measure. More instances solve that.
  ours: { hottestPercent: 3, dollars: 1.8 }
group:
  bottleneck: Each of the group's 300 phones polled the same partition once a second, on a shard that serves 100 reads. More shards would not help one partition. An inbox for each member would fail too, at 3,000 units a second.
  fix: Store a message once, and publish it once. On each instance, the phones of a chat share one subscription, and one read of the log when they have to catch up.
  tradeOff: The fan-out went to the bus and to each instance's memory, so the table's work does not grow with the members. In return, you must repair what the bus loses, and the group's senders still take turns at one partition.
  cost: Storing messages is 72% of our bill, and the job that repeats each one is 24%. The 300 members add almost nothing. Storing several of the group's messages in one row, with one job, would save on both, and senders would wait for their batch.
  headroom: Our solution passes at 10 messages a second to the group, and fails at 15. Senders compete for the next position in one partition, so more shards do not help. Give the group a single writer, which stores messages in batches.
  ours: { hottestPercent: 27, dollars: 1.8 }
