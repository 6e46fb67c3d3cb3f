hot-merchant:
  bottleneck: Every payment read and wrote the merchant's one ledger partition. That is 5 units, 60 times a second, on a shard that serves 100, and conflicts made it worse. More shards would not help one partition.
  fix: Our solution appends each outcome to the log under the merchant's name, and writes one total for each batch, together with the last offset that it includes. A shorter fix is to split the ledger over 32 partitions, chosen by the transfer's ID.
  tradeOff: In our solution, the log takes the outcomes, and many payments share one write of the total. In return, the balance lags by a batch, and a repeated record must be recognized. If you split the ledger instead, every balance costs a read of each part.
  cost: No call dominates our bill. Most of it is the payment's own row, which is read at every step and written twice. Halving it would mean dropping the stored intent or the job, and they are what makes a crash safe. At about $2 for a million requests, the right answer is to keep them.
  headroom: Our solution passes at three times the payments. The provider gives way first, because it serves 200 calls a second. The queue absorbs a short burst, but for more you need a higher limit or a second provider.
  ours: { hottestPercent: 31, dollars: 2 }
slow-provider:
  bottleneck: Each request waited for the provider, which took 3 s longer for every call. Clients gave up after 2 s and tried again. No node was overloaded, so more machines would not help.
  fix: The request only queues a job, stores its intent, and answers "pending". The job calls the provider.
  tradeOff: The calls went to jobs, and clients no longer repeat their requests. In return, no buyer gets a final answer at once, so the client has to ask for the status.
  cost: The largest shares of our bill are storing the intent, at 21%, and queuing the job, at 17%. Both are what lets you answer before the provider does, so dropping either could lose a payment. Telling buyers the outcome, instead of letting them ask, would save about a tenth.
  headroom: Our solution still passes at five times the payments, with the hottest shard at 14%. What grows is the queue, because 16 workers finish only about 5 slow calls a second. If the provider stayed slow, you would need more workers, or would have to refuse new payments.
  ours: { hottestPercent: 5, dollars: 1.2 }
provider-down:
  bottleneck: Requests failed along with the provider, and every waiting job tried again twice a second. That made 134 provider calls for each transfer, against a limit of 25. More machines would only retry faster.
  fix: The request answers "pending" without calling the provider. After a failure, the job queues its successor with a delay about as long as the payment is old. This exponential backoff needs about 6 calls for each transfer.
  tradeOff: Most of the retries are gone, and the payments wait in the queue. In return, a payment that has waited for a minute may wait another minute after the provider is back.
  cost: Retries are 70% of our bill, since each one reads the intent and queues a job. A steeper backoff, or one probe that holds back all jobs while the provider is down, would remove most of them. With a steeper backoff, payments would finish later after the outage.
  headroom: Our solution still passes at five times the payments, with the same 6 calls for each transfer. That figure depends on the length of the outage, and grows by about one whenever the length doubles. The real limit is the backlog afterwards, which has to fit the provider's 200 calls a second.
  ours: { hottestPercent: 2, dollars: 3 }
