defaults:
  max_k: 10
  delta: 1
sortsText: true
