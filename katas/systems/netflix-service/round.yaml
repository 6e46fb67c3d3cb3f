rules: |
  1. **Publish.** `publish` announces a version, and need not wait for `infra.encode` to make its segments. A segment
     takes 1 s, and one in each version takes 3 s. An instance encodes four at a time; further calls wait their turn.
     Versions may arrive in any order, and more than once.
  2. **Play.** `play` returns `null`, or the paths of one published version, in order. From 20 s after `publish` has
     answered for a version of up to 10 segments, it returns that version or a higher one, unless a longer film is being
     encoded.
  3. **Fetch.** Once `play` has returned a path, `fetch` gives that segment of that version for at least a minute,
     whatever is published meanwhile. Players ask a CDN, which may keep a segment, by its path, for `maxAgeMs`.
  4. **No waiting.** While nothing fails, `fetch` takes less than 1 s.
  5. **Faults.** Rules 1 to 3 hold on several instances, whatever fails, even a 30-hour outage of the table or blobs.
     A crash ends that instance's encoding.
  6. **Sizes.** The table has **8 shards**, and a call to `infra.blobs` takes 100 ms. There are 20 older titles of 6
     segments.
  7. **The CDN.** The CDN starts empty, and calls `fetch` for every miss, even while the same path is on its way. A
     player takes a segment every 250 ms. The n-th most popular title gets 1/n of the plays of the first.
  8. **Resume.** `progress` reports a position in any title, published or not. For a user and title, the report with the
     higher `sequence` is later, whenever it arrives. `resume` returns the `seconds` of a report, or `null`. From 10 s
     after `progress` has answered, it returns that report or a later one, for good, on every instance. Only a crash or
     an emptied cache within those 10 s may lose it.

hints:
  - tests: [feature-film]
    steps:
      - No store is overloaded, yet the film is late. How many of the 16 encoders are working on it, and what does a crash throw away?
      - Make each segment a job of its own, so that all instances share the film. Something then has to notice when the last segment is done.
      - A job can run twice, so a counter would finish early. Let each job store its blob, write a row for its own segment, and then count those rows. Whichever job finds them all puts the version on air.
  - tests: [evening]
    steps:
      - Look at the share of CDN misses. What does `fetch` tell the CDN about keeping a segment?
      - A path contains its version, so what it leads to never changes. Return a long `maxAgeMs`, and give all viewers the same paths.
  - tests: [premiere]
    calls: [db.get]
    steps:
      - A thousand viewers make `play` read the same row. How old may its answer be?
      - A new version has 20 s to go on air, so each instance can keep that row for a second. Keep the promise of the read, so that viewers who arrive during the read share it.
  - tests: [premiere]
    steps:
      - The CDN helps only once it holds a segment. What happens during the 100 ms of the first read?
      - Every viewer who misses in that time calls `fetch` for the same path. Keep a `Map` of the reads that are under way, so that they share one, and return a long `maxAgeMs`.
  - tests: [plays, new-cuts]
    steps:
      - Compare the moment at which `play` first returns a version with the moment at which its slowest segment is stored. Then check which version wins.
      - The last segment need not finish last, and an older version may finish after a newer one. Go on air only when every segment of that title and version is stored, and only ever raise the version. Any copy of that row must expire soon.
  - tests: [encodes-through-faults]
    steps:
      - Find the job that was interrupted or repeated in the trace. What does its second run count, or skip?
      - Record which segments are done, not how many, and only after the blob is stored. A repeated job may skip the encoding, but must still check whether the version is complete.
  - tests: [resumes]
    steps:
      - The starting code passed this check. Have you changed a function that `progress` or `resume` also uses?
      - Compare sequences against the table itself, not against a cached row, and save with a conditional write. No load test of this round sends positions, so they need no cache.
