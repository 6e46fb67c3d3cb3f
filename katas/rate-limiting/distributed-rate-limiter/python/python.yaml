floats: [retry_after_ms]
defaults:
  cost: 1
renames:
  next: value
