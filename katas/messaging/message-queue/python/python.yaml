floats: [max_receives, max_size]
defaults:
  visibility_ms: 30_000
  max_receives: math.inf
  max_size: math.inf
  delay_ms: 0
  max: 1
renames:
  max: limit
