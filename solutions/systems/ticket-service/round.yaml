polled-map:
  bottleneck: Every map read the event's row and then its seats. That is 600 reads a second of each, on shards that serve 100. More shards would not help, because an event's seats must share a partition.
  fix: Each instance keeps the event and its map for 1.5 s, so the table sees about 3 reads of the map a second.
  tradeOff: The reads went to each instance's memory. In return, the map may be 1.5 s old, so a fan can pick a seat that is already taken. No seat is sold twice, because `hold` never relies on the map.
  cost: The maps are only about a third of our bill now, and the orders are the rest. Keeping maps longer saves little, and shows more taken seats as free. To halve the bill, an order would have to write fewer rows, for example with all seats in one row. Any two holds would then conflict.
  headroom: Our solution still passes at five times the maps, with the instances at 75%. They give way first, so add instances or serve the map from a CDN. Orders have less room, because the event's one shard takes fewer than seven a second.
  ours: { hottestPercent: 18, dollars: 0.0086 }
cold-map:
  bottleneck: All 1,000 maps a second read the same rows, so more shards would not help. The shared cache is down, and a cache of results would stay empty during the first slow read, while hundreds of requests start their own.
  fix: Each instance keeps the promise of a read for 1.5 s, from the moment it starts. The whole crowd waits for that one read, and needs no shared cache.
  tradeOff: Each instance now makes one read for all its fans. In return, the map may be 1.5 s old, and one slow or failed read affects everybody who shares it.
  cost: Our whole bill is one read of the event and one of its seats, for each instance, every 1.5 s. The event never changes, so keeping it longer saves up to 42% and harms nobody. Keeping the map longer saves the rest, and shows fans older seats.
  headroom: Our solution passes at three times the maps. At five times, the instances are at 125%, while the hottest shard stays at 6%. Add instances, or serve the map from a CDN.
  ours: { hottestPercent: 6, dollars: 0.0024 }
on-sale:
  bottleneck: Every request of the crowd read the event's row, and every new fan also read and wrote the line's row. 150 fans a second need 450 units for the line alone, before any conflicts, on a shard that serves 100. More shards would not help a single row.
  fix: Each instance keeps the event and the map for 1.5 s. It collects new fans for 400 ms, and reserves turns for all of them with one write.
  tradeOff: Many fans now share one write to the line, and what remains is each fan's own row, spread over all shards. In return, a first `join` takes up to 400 ms longer, and fans who arrive almost together may swap places.
  cost: Reading and storing each fan's turn is 86% of our bill. A turn never changes, so a signed token that the fan carries would save the reads of every reload and every early hold. A fan who loses the token would need a lookup.
  headroom: The wait gives way first, not a machine. 600 fans at one a second wait up to 595 s, so 1.5 times the fans reach the limit of 900 s. Admit fans faster, as far as the event's shard allows, or close the line once it is longer than the seats can satisfy.
  ours: { hottestPercent: 36, dollars: 0.35 }
