rules: |
  1. **Nearby.** A free driver calls `locate` every 2 s; a driver on a trip does not. `nearby` lists those within 1,000
     m, each once, going by any report of the last 6 s, and no older. It must know a report from 1 s after its answer until it is 3 s
     old. One km² may hold 120 drivers.
  2. **Offers.** `locate` returns a requested trip that you offer this driver, or `null`. Ask one driver at a time, near
     ones first. A driver accepts or says nothing. A repeated `request` is the same trip.
  3. **No double booking.** A trip has one driver, forever. A driver has one trip, from `accept` until `finish`. Drivers
     may accept any offer that they have seen: late, two at once, or during a trip.
  4. **First come, first served.** `accept` returns `false` only if the trip has another driver or the driver another
     trip, or an overlapping `accept` asks for either. Until `finish`, the winner gets `true` again.
  5. **Every trip is matched** within 30 s, once a free driver within 3,000 m would take it. Until then it waits. One
     driver may keep ignoring it, and two who ignored it earlier may take it when asked again.
  6. **Faults.** All rules hold on several instances, whatever fails, but `nearby` may miss drivers for 5 s after a
     fault. Copies of requests that arrive after their trip has finished change no booking; a late `accept` from
     the winner may get either answer.
  7. **Traffic.** The table has **4 shards**. Drivers cover 100 km² at 10 m/s, and accept after 300 ms. Every fifth trip
     is ignored by its first driver. _Wait_ is the time until 95% of trips have a driver, _pickup_ the mean distance to
     that driver, and _asked_ the mean number who see a trip.
  8. **The stadium** has 300 drivers, on 50 km².

hints:
  - tests: [rush-hour, stadium]
    calls: [db.write, db.range]
    steps:
      - Compare what the position reports cost with what the four shards can serve. What would you lose if a position were not stored durably?
      - A position is replaced within 2 s, so it can live in the cache. Only bookings need the table. A search should then read only the drivers near it.
      - Keep the drivers of each square kilometer under one cache key, and update it with `expect`, dropping old positions as you go. A search gets every cell that its circle touches, in one call.
  - tests: [rush-hour, stadium]
    calls: [cache.get, cache.set]
    steps:
      - The cache is now the busiest part. How many keys does one search read, and how many of them are near the rider?
      - Group the drivers by square kilometer, with one cache key for each cell. A search then reads only the cells that its circle touches.
  - tests: [finds-drivers, shares-positions]
    steps:
      - Is a driver missing, listed twice, or listed from too far away? Look at where that driver is, relative to the borders of your cells.
      - Search every cell that the circle touches, and then filter by distance and by age. A driver who crosses a border is in two cells for a while. Two reports can race for one cell, so write it with `expect`, and try again if that fails.
  - tests: [matches, loses-no-trip]
    steps:
      - Follow the waiting trip through the trace. Does its search stop, or does it never see the free driver?
      - A search reaches 3,000 m, which takes more cells than `nearby` reads. Each job must queue the next before it ends, even if it found nobody, and start again once everybody has been asked.
  - tests: [books-once, bookings-last, finishes-bookings]
    steps:
      - Where does your service record who has which trip? Check whether that record survives the fault in the trace.
      - Positions and offers may be lost, but bookings may not. Keep them in the table, where one conditional write books the trip and the driver together. `finish` frees the driver only from the trip that it names.
