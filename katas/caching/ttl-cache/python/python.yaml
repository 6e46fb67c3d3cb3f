floats: [ttl_ms, capacity, ttl]
defaults:
  capacity: math.inf
