feature-film:
  bottleneck: One job encoded the whole film, so one instance needed 40 s for 160 segments while twelve encoders stood idle. A crash started it again from the beginning. More instances would not help a single job.
  fix: Send a job for each segment. Each job stores its blob, marks its segment as done, and counts the marks. Whichever job finds them all puts the version on air. Our film plays after 14 s.
  tradeOff: The encoding went to all 16 encoders, and a crash repeats only a few segments. In return, the table has to track which segments are done, and every job must be safe to run twice.
  cost: About half of our bill is the marks, which every job reads, writes and counts. Jobs of several segments would need fewer marks. A crash would repeat more work, so the film could go on air a little later.
  headroom: The 16 encoders finish at most 16 segments a second. Our solution needs 14 s for 160 segments and 18 s for 200, against a limit of 25 s. More instances help until the film's marks overload their one shard, which is at 45% already.
  ours: { hottestPercent: 45, dollars: 1.1 }
evening:
  bottleneck: "`fetch` told the CDN to keep nothing, so every segment came from blob storage. 80 plays a second ask for 480 segments, and blob storage serves 100. More storage nodes would only pay for the same reads again and again."
  fix: A path contains its version, so its segment never changes. Our solution lets the CDN keep it for a year, and only 11% of the requests miss.
  tradeOff: The reads went to the CDN. In return, you cannot change or take back what a path leads to, so every new version needs new paths, and removing a title needs a purge.
  cost: Reads of blob storage are 60% of our bill, and they end once the CDN is warm. The rest is the title's row, which each instance keeps for a second. Filling the CDN in advance and keeping that row longer would save most of both. A new version would reach viewers a few seconds later.
  headroom: Our solution still passes at five times the viewers, because they want the same 120 segments. The p99 latency grows from 192 ms to 590 ms while the CDN fills. A larger catalog would hurt sooner, so fill the CDN in advance or add a second layer of caches.
  ours: { hottestPercent: 29, dollars: 0.16 }
premiere:
  bottleneck: All 1,000 viewers read the title's row within a second, on a shard that serves 100. More shards would not help one row. Behind that waits a stampede on blob storage, since about 100 viewers miss each segment during its first read.
  fix: Each instance keeps the promise of a read, so that all who ask meanwhile share it. Our solution does this for segments and for the title's row, and keeps the row for another second.
  tradeOff: Each instance now makes one read for its whole crowd, and the CDN serves the segments after that. In return, a new version reaches viewers up to a second later, and one slow read delays everybody who shares it.
  cost: Reads of blob storage are 88% of our bill, because each of the four instances reads each segment. Routing a path to one instance would save up to three quarters of the premiere's reads. Viewers would notice nothing, unless that instance is overloaded.
  headroom: Our solution passes with three times the viewers. With five times, the instances are at 131%, while blob storage stays near 20%. Add instances, or fill the CDN before the premiere.
  ours: { hottestPercent: 21, dollars: 0.009 }
