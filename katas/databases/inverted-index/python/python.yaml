floats: [score, k1, b]
defaults:
  k1: 1.2
  b: 0.75
  limit: 10
sortsText: true
example: |
  index = InvertedIndex()
  index.add("d1", "Red red blue")
  index.add("d2", "Blue")
  index.add("d3", "Green, blue sky")
  index.match('"blue sky"')  # ["d3"]
  index.match("blue -red")  # ["d2", "d3"]
  index.search("blue")  # d2 (0.174), then d1 and d3 (0.120 each)
replace:
  '`normalize("NFKC")`, then `toLowerCase()`': '`unicodedata.normalize("NFKC", text)`, then `lower()`'
  '(`\p{L}`, `\p{M}`, `\p{N}`), in order.': 'in order: characters whose `unicodedata.category` starts with `L`, `M` or `N`. That is not the same as `\w` or `isalnum`.'
  ", and `constructor` is an ordinary word": ""
  "options and results": "results"
  "`many-hits` calls `search` and `match` with most of the stack in use. To see its failure yourself, index 130,000 documents.": '`tokenize("Café snake_case")` is `["café", "snake", "case"]`.'
