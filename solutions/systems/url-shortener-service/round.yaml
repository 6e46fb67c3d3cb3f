ten-times-reads:
  bottleneck: Every visit read its link from the table, and every tracked visit also wrote a click. The most popular link gets 12% of 1,500 visits a second, and its shard serves 100 reads. More shards would not help, because one link lives on one shard.
  fix: Each instance keeps a link for 1.5 s, in front of the shared cache. It counts clicks in memory, and saves its own total once a second.
  tradeOff: The reads went to each instance's memory and to the shared cache, and many clicks now share one write. In return, a removed link works for up to 1.5 s longer, and a crash loses about a second of that instance's clicks.
  cost: Half of our bill is reads of the shared cache, and 37% is saving clicks. Keeping links longer and saving less often shrinks both. Removed links would then linger, and a crash would lose more clicks. The rules stop both at 3 s.
  headroom: Our solution passes at twice the visits. At three times, the instances are at 113% while the hottest shard is at 9%, so the next step is simply more instances.
  ours: { hottestPercent: 9, dollars: 0.018 }
viral:
  bottleneck: All 2,000 visits read one row, on a shard that serves 100 reads a second, so more shards would not help. A plain cache is not enough either, because 300 visits miss it during the 150 ms of the first read. This is called a cache stampede.
  fix: Each instance keeps the promise of a read, not only its result, so all visits that arrive meanwhile wait for the same read. Clicks are counted in memory, and saved once a second.
  tradeOff: Each instance now reads the link once, and answers the other visits from memory. In return, they all wait for that one slow read, a removed link works for up to 1.5 s longer, and a crash loses about a second of that instance's clicks.
  cost: About 70% of our bill is saving clicks, because the reads are nearly free now. Saving every 2 s instead of every second removes up to half of those writes. Counts would be later, and a crash would lose more of them.
  headroom: Our solution passes with twice the visits. With three times, the instances are at 124% while the hottest shard is at 10%. Any instance can serve the link from memory, so more instances are enough.
  ours: { hottestPercent: 10, dollars: 0.0099 }
cache-dies:
  bottleneck: The starting code used no cache, so the most popular links overloaded their shards, however many shards there are. With only the shared cache, the same load returns as soon as that cache is down.
  fix: Each instance keeps its own copy of a link for 1.5 s, and treats an error of the shared cache as a miss. A link then costs an instance one read in that time, however popular it is.
  tradeOff: Each instance's memory now serves the popular links, and only the long tail reaches the table. Nobody can invalidate those copies, so a removed link works for up to 1.5 s longer.
  cost: Reads of the table during and after the outage are 87% of our bill. They are mostly for unpopular links, so a longer local lifetime saves little. A replica of the shared cache would avoid them, and users would notice nothing.
  headroom: Our solution passes at twice the visits. At three times, the long tail takes a shard to 110%. Those are many different links, so more shards or reads from replicas do help now.
  ours: { hottestPercent: 59, dollars: 0.13 }
