rush-hour:
  bottleneck: Every position was a write to one partition, and every search read all of it. 300 reports a second are 600 units, on a shard that serves 100. Even spread evenly, they would exceed the 400 units of all four shards.
  fix: Keep positions in the cache, with one key for each square kilometer. A search reads only the cells that its circle touches. Bookings stay in the table.
  tradeOff: The positions went to the cache, and the table keeps only bookings. In return, positions are not durable. If the cache is lost, searches miss drivers until their next report, up to 2 s later.
  cost: Position reports are 35% of our bill, searches 22%, and bookings and matching the rest. Reporting half as often, and sharing a search among nearby riders, would save up to a quarter. Cars would jump on the map and offers would arrive later, so the rules would have to allow older positions.
  headroom: Our solution passes with three times the drivers and riders, and the hottest shard is then at 37%. That load is bookings, which spread over more shards. Crowded cells need watching too, because each report rewrites its whole cell, so split the busiest cells.
  ours: { hottestPercent: 15, dollars: 0.14 }
stadium:
  bottleneck: Positions overloaded their one partition here too, and each waiting trip read all of them again. More shards would not help one partition. The crowd adds a second risk, because 60 trips have the same nearest driver.
  fix: Keep positions in the cache, by cell. Keep the starting code's offers, which are set only if absent, so each trip moves on to the next free driver. Our solution searches 1,000 m first, and 3,000 m only if needed.
  tradeOff: The positions and searches went to the cache, and the table keeps only bookings. In return, positions can be lost for 2 s. An offer also reserves its driver for 3 s, so later riders get drivers from farther away.
  cost: A third of our bill is matching, which reads cells and tries drivers who already have an offer. Matching the gate's trips in one batch would read the cells once, and ask each driver once. Riders would wait a moment for their batch.
  headroom: Drivers run out before machines do. Our solution passes with twice the riders, at a mean pickup of 1,640 m. With three times, the wait is 27 s while the hottest shard is at 54%. Search farther, or bring drivers to the stadium in advance.
  ours: { hottestPercent: 19, dollars: 0.33 }
