example: |
  cache = LruCache[str, int](capacity=2)
  cache.set("a", 1)
  cache.set("b", 2)
  cache.get("a")  # now "b" is the oldest
  cache.set("c", 3)  # "b" is evicted
  cache.keys()  # ["a", "c"]
