# Integers or math.inf. Under `floats`, 2 would arrive as 2.0.
types:
  ttl_ms: float
  capacity: float
  ttl: float
defaults:
  capacity: math.inf
example: |
  cache = TtlCache[str, int](clock=clock, ttl_ms=100, capacity=2)  # at 0 ms
  cache.set("a", 1)
  cache.set("b", 2, ttl_ms=50)
  cache.set("c", 3)  # evicts "b", which would expire first
  cache.ttl("a")  # at 99 ms: 1
  cache.get("a")  # at 100 ms: None
replace:
  "and `math.nan` or an object is a key too.": "and `None` or any hashable object is a key too. Keys need not support `<`."
  "Bad input and copies": "Bad input"
  ". Options are read once.": "."
  "import `Heap` from `kata_kit`": "use `heapq`"
  "Either remove it, or recognize": "`heapq` cannot remove it, so recognize"
  "In the second case, what": "What then"
