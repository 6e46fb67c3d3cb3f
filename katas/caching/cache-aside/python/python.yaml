defaults:
  stale_ms: 0
  negative_ttl_ms: 0
