defaults:
  times: 1
sortsText: true
splitsText: true
example: |
  trends = TrendingTopics(clock=clock, window_ms=60, refresh_ms=10, k=3, min_count=1)
  clock.set(3)
  trends.record("#Cats", 5)
  trends.top()  # []: the slot from 0 to 9 is still running
  clock.set(10)
  trends.top()  # [Trend(topic="cats", count=5, previous=0)]
  clock.set(70)
  trends.top()  # []: the window is now 10 to 69
replace:
  "Counts stay below 2^53.": ""
  "Unicode NFKC, trim it": '`unicodedata.normalize("NFKC", raw)`, strip white space from both ends'
  '(`\s`) with one space, call `toLowerCase`': "with one space, call `lower`"
  "if it is then empty.": "if it is then empty. Whitespace is what `str.split()` splits at."
  "floor(t / refresh_ms)": "t // refresh_ms"
  "options and results": "results"
  "one map of counts": "one `Counter`"
